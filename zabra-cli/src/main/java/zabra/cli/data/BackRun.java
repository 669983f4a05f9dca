package zabra.cli.data;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.storage.LastWrite;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Replay;
import zabra.tools.recovery.WayBack;

/** Runs {@code zabra restore --back}. */
record BackRun(Report report, RestoreText text, RestoreTool tool) {
    /**
     * @param name the zxid of the restore, or empty. Without it, a server that was left out would
     *     undo an older restore
     */
    void run(String name, boolean dryRun, Replay replay) throws IOException {
        boolean applies = !dryRun && !name.isEmpty();
        if (applies) {
            tool.putBack();
            tool.check();
        }
        WayBack way = new WayBack(tool);
        if (!name.isEmpty() && !name.equalsIgnoreCase(way.name())) {
            throw new IOException(
                    "the last restore of this server was to "
                            + way.name()
                            + ", not to "
                            + name
                            + ". Nothing was changed. "
                            + WayBack.LEFT_OUT
                            + ". If"
                            + " it was restored differently, --back without a zxid shows its way");
        }
        String command = text.backCommand(tool).orElseThrow();
        JsonObject json = new JsonObject().put("command", command).put("applied", applies);
        if (way.isDone()) {
            if (applies) {
                tool.cleanUp();
            }
            report.result(() -> json, () -> "This server has already gone back.");
            return;
        }
        describe(way, json);
        if (way.keepsEpoch()) {
            report.warn(
                    "this server has never served the restored tree. If others have, start it only"
                            + " when they serve again. Otherwise their election may lose the last"
                            + " writes from before the restore");
        }
        if (applies) {
            Optional<Path> saved = way.apply(replay);
            saved.ifPresent(text::saySaved);
            report.result(
                    () -> json.put("saved", saved.orElse(null)),
                    () ->
                            "Gone back. Before you start any server, run this on all others:\n  "
                                    + command);
            return;
        }
        String advice = "Stop all servers, and run this on each one:\n  " + command;
        if (!dryRun) {
            throw new IOException("nothing was changed, because --back has no zxid. " + advice);
        }
        report.result(() -> json, () -> "Nothing was changed. " + advice);
    }

    private void describe(WayBack way, JsonObject json) throws IOException {
        Optional<LastWrite> end = way.end();
        json.put("source", way.source());
        end.ifPresent(last -> json.put("end", RestoreText.point(last).json()));
        report.say(
                "The data from before the restore is in "
                        + way.source()
                        + end.map(last -> ", and ends at " + RestoreText.point(last) + ".")
                                .orElse(", and has no transaction."));
        Optional<LastWrite> present = tool.present();
        if (present.isPresent()) {
            json.put("replaced", RestoreText.point(present.get()).json());
            text.compare(
                    present.get(), end.map(LastWrite::timeMillis).orElse(0L), OptionalLong.empty());
        }
    }
}
