package zabra.cli.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.recovery.Clusters;
import zabra.recovery.LaterWrites;
import zabra.storage.LastWrite;
import zabra.tools.data.Archive;
import zabra.tools.data.RestoreTool;
import zabra.tools.recovery.ArchiveRestore;
import zabra.tools.recovery.RuleChange;

/** Prints a restore in the mode exact. */
final class ArchiveRun {
    private final Report report;
    private final RestoreText text;
    private final RestoreTool tool;
    private final RestoreOptions options;
    private final ProgressLine progress;
    private Archive archive;
    private ClusterCheck clusters;
    private JsonObject json;

    ArchiveRun(
            Report report,
            RestoreText text,
            RestoreTool tool,
            RestoreOptions options,
            ProgressLine progress) {
        this.report = report;
        this.text = text;
        this.tool = tool;
        this.options = options;
        this.progress = progress;
    }

    void run(InputStream input) throws IOException {
        ArchiveRestore restore = new ArchiveRestore(tool, options.replay(report), this::review);
        Optional<Path> saved = Optional.empty();
        if (options.applies()) {
            saved = restore.apply(input);
        } else {
            restore.inspect(input, options.scratch());
        }
        report.say(
                (options.applies() ? "Restored: " : "Would restore: ")
                        + BackupCommand.describe(archive.summary()));
        saved.ifPresent(text::saySaved);
        if (options.applies()) {
            report.say(
                    "Restore this backup on every server of the ensemble before you start any of"
                            + " them.");
            report.say(
                    "Then restart the clients that ran after the backup was made, because they have"
                            + " seen transactions that the servers no longer have.");
            text.sayWayBack(json);
        }
        report.jsonResult(json.put("saved", saved.orElse(null)));
        clusters.end();
    }

    private void review(
            Archive unpacked,
            Optional<LastWrite> replaced,
            LaterWrites discarded,
            RuleChange rules,
            Clusters names)
            throws IOException {
        progress.clear();
        archive = unpacked;
        clusters = new ClusterCheck(report, names);
        clusters.begin();
        json =
                BackupCommand.json(archive.summary())
                        .put("end", RestoreText.point(archive.end()).json());
        clusters.addTo(json);
        if (replaced.isPresent()) {
            if (names.differ()) {
                report.say("This discards all data of this server.");
            } else {
                text.sayDiscarded(discarded, "");
            }
            text.sayReplaced(replaced.get());
            json.put("replaced", RestoreText.point(replaced.get()).json())
                    .put("discarded", RestoreText.json(discarded));
        }
        report.say("The backup ends at " + RestoreText.point(archive.end()) + ".");
        text.sayRules(rules, options.adviceOnRules(), json);
        if (options.asks()) {
            clusters.confirm(options.place() == null);
        }
        if (options.applies()) {
            text.beginReplacing();
        }
    }
}
