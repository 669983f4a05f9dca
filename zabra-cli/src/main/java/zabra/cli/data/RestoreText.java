package zabra.cli.data;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.cli.terminal.Report;
import zabra.protocol.Zxid;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Point;
import zabra.tools.recovery.ShellLine;

/** The lines that all kinds of restore print. */
record RestoreText(Report report, DataLocation location) {
    static Point point(LastWrite write) {
        return new Point(
                write.zxid(),
                write.timeMillis() == 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(write.timeMillis()));
    }

    /**
     * @param restoredMillis 0 if it is unknown
     */
    void compare(LastWrite old, long restoredMillis, OptionalLong znodes) {
        boolean newer = restoredMillis > 0 && old.timeMillis() > restoredMillis;
        report.say(
                "The data that it replaces ends at "
                        + point(old)
                        + (newer ? ", which is newer." : ".")
                        + (znodes.isPresent() ? " Znodes: " + znodes.getAsLong() + "." : ""));
        if (old.damaged()) {
            report.warn(
                    "this server's log is damaged after "
                            + Zxid.toString(old.zxid())
                            + ". It may hold later transactions, which only the saved files keep");
        }
    }

    void saySaved(Path directory) {
        report.say("The old files are in " + directory + ".");
    }

    void sayWayBack(String command) {
        report.say("To go back, stop all servers, and run this on each one:\n  " + command);
    }

    /** The beginning of a command for the same directories. */
    ShellLine restoreLine() {
        ShellLine line = new ShellLine("restore").add(location.place());
        return location.log() == null ? line : line.add("--log", location.log());
    }

    /** The command that undoes the last restore; empty if the server had no data before. */
    Optional<String> backCommand(RestoreTool tool) throws IOException {
        return tool.mark()
                .filter(mark -> !mark.saved().equals(RestoreMark.NOTHING))
                .map(mark -> restoreLine().add("--back", Zxid.toString(mark.zxid())).toString());
    }
}
