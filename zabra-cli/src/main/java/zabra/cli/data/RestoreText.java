package zabra.cli.data;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.protocol.text.DurationText;
import zabra.recovery.LaterWrites;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Point;
import zabra.tools.recovery.RuleChange;

/** The lines that all kinds of restore print. */
final class RestoreText {
    private static final String UNCOUNTED =
            "The log does not show whether none, some or all of the server's writes are affected."
                    + " That is usual after a restore, or after a copy from the leader. The present"
                    + " data is kept as a saved copy.";

    private final Report report;
    private final RestoreTool tool;
    private volatile boolean replacing;

    RestoreText(Report report, RestoreTool tool) {
        this.report = report;
        this.tool = tool;
    }

    static Point point(LastWrite write) {
        return new Point(
                write.zxid(),
                write.timeMillis() == 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(write.timeMillis()));
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /**
     * @param znodes continues the sentence with the number of lost znodes; may be empty
     */
    void sayDiscarded(LaterWrites later, String znodes) {
        report.say(
                isUncounted(later)
                        ? "This discards any writes of this server that the restored tree lacks"
                                + znodes
                                + ".\n"
                                + UNCOUNTED
                        : "This discards " + transactions(later) + znodes + ".");
    }

    void sayDiscardedSinceRestore(LaterWrites later) {
        report.say(
                "This discards what was written after the restore"
                        + (isUncounted(later)
                                ? ".\n" + UNCOUNTED
                                : ": " + transactions(later) + "."));
    }

    private static boolean isUncounted(LaterWrites later) {
        return later.count() == 0 && !later.isComplete();
    }

    /** For example {@code 420 transactions of the last 3 minutes}. */
    private static String transactions(LaterWrites later) {
        if (later.count() == 0) {
            return "0 transactions";
        }
        long millis = later.lastMillis() - later.firstMillis();
        return (later.isComplete() ? "" : "at least ")
                + count(later.count(), "transaction")
                + " of the last "
                + (millis <= 1000 ? "second" : DurationText.wordsRoundedUp(millis));
    }

    static JsonObject json(LaterWrites later) {
        return new JsonObject()
                .put("transactions", later.count())
                .put("complete", later.isComplete());
    }

    void sayReplaced(LastWrite old) {
        report.say("The present data of this server ends at " + point(old) + ".");
        if (old.damaged()) {
            report.warn(
                    "this server's log is damaged after "
                            + Zxid.toString(old.zxid())
                            + ". The log may hold later transactions, which only the saved copy"
                            + " keeps");
        }
    }

    /** Says which access rules will be in force. The advice follows the warning of a change. */
    void sayRules(RuleChange rules, String advice, JsonObject json) {
        report.say(rules.text());
        rules.warning().ifPresent(text -> report.warn(text + ". " + advice));
        json.put("access", rules.json());
    }

    void sayNothingReplaced() throws IOException {
        report.say(
                "This server has no data that it would replace, in "
                        + tool.location().dirs().data().toAbsolutePath()
                        + ".");
    }

    void saySaved(Path directory) {
        report.say("The old files are in " + directory + ".");
    }

    /** The command that undoes the restore with this zxid. */
    String backCommand(long zxid) {
        return tool.location().restoreLine().add("--back", Zxid.toString(zxid)).toString();
    }

    /** Prints the command that undoes the last restore, unless the server had no data before. */
    void sayWayBack(JsonObject json) throws IOException {
        Optional<RestoreMark> mark = tool.facts().data().mark();
        if (mark.isPresent() && !mark.get().saved().equals(RestoreMark.NOTHING)) {
            String command = backCommand(mark.get().zxid());
            report.say("To go back, stop all servers, and run this on each one:\n  " + command);
            json.put("backCommand", command);
        }
    }

    /** From now on the server's files may change. */
    void beginReplacing() {
        replacing = true;
    }

    InterruptNotice noticeOnInterrupt() {
        return new InterruptNotice(
                report,
                () ->
                        replacing
                                ? "This server has either its old data or the new data, and the old"
                                      + " files are kept in both cases. Run the same command again"
                                      + " before you start the server"
                                : "Nothing was changed. You can run the same command again");
    }
}
