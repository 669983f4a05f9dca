package zabra.cli.data;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.recovery.LaterWrites;
import zabra.tools.data.RestoreTool;
import zabra.tools.recovery.WayBack;

/** Prints {@code zabra restore --back}. */
record BackRun(Report report, RestoreText text, RestoreTool tool, RestoreOptions options) {
    /**
     * @param zxid of the restore. Without it, a server that was left out would undo an older one
     */
    void run(OptionalLong zxid) throws IOException {
        boolean applies = options.applies() && zxid.isPresent();
        if (applies) {
            tool.putBack();
            tool.check();
        }
        WayBack way = new WayBack(tool, zxid, options.replace);
        String command = text.backCommand(way.zxid());
        JsonObject json = new JsonObject().put("command", command).put("applied", applies);
        if (way.isDone()) {
            if (applies) {
                tool.cleanUp();
            }
            report.result(() -> json, () -> "This server has already gone back.");
            return;
        }
        describe(way, json);
        text.sayRules(way.rules(), options.adviceOnRules(), json);
        if (applies) {
            text.beginReplacing();
            Optional<Path> saved = way.apply(options.replay(report));
            saved.ifPresent(copy -> report.say("The restored data is now in " + copy + "."));
            report.result(
                    () -> json.put("saved", saved.orElse(null)),
                    () ->
                            "Gone back. Run this on all other servers, and start them all:\n  "
                                    + command);
            return;
        }
        String advice = "Stop all servers, and run this on each one:\n  " + command;
        if (options.applies()) {
            throw new IOException("nothing was changed, because --back has no zxid. " + advice);
        }
        report.result(() -> json, () -> "Nothing was changed. " + advice);
    }

    private void describe(WayBack way, JsonObject json) throws IOException {
        LaterWrites later = way.discarded();
        text.sayDiscardedSinceRestore(later);
        json.put("discarded", RestoreText.json(later));
        way.replaced()
                .ifPresent(present -> {
                    json.put("replaced", RestoreText.point(present).json());
                    text.sayReplaced(present);
                });
        json.put("source", way.source().orElse(null));
        way.end().ifPresent(last -> json.put("end", RestoreText.point(last).json()));
        if (way.source().isEmpty()) {
            report.say(
                    "This server then has no data, and does not vote. The ensemble serves again"
                            + " only if a quorum of the servers has gone back to its own data.");
            return;
        }
        report.say(
                "The data from before the restore is in "
                        + way.source().get()
                        + way.end()
                                .map(last -> ", and ends at " + RestoreText.point(last) + ".")
                                .orElse(", and has no transaction."));
    }
}
