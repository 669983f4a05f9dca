package zabra.tools.recovery;

import java.io.IOException;
import zabra.protocol.Zxid;
import zabra.recovery.Decision;
import zabra.recovery.Plan;
import zabra.recovery.Refusal;
import zabra.tools.data.DataLocation;

/** A {@link Refusal}, with the message that says what to do. */
final class RefusedException extends IOException {
    /** For a server whose own files do not have the tree of a plan. */
    static final String USE_SOURCE_OF_PLAN =
            "Give --from the source of the plan, or a copy of the saved-N of a restored server";

    private RefusedException(String message) {
        super(message);
    }

    /**
     * Returns the plan, or throws the refusal.
     *
     * @param source where the data was to come from
     */
    static Plan require(Decision decision, DataLocation server, String source)
            throws RefusedException {
        return switch (decision) {
            case Plan plan -> plan;
            case Refusal refusal -> throw new RefusedException(text(refusal, server, source));
        };
    }

    private static String text(Refusal refusal, DataLocation server, String source) {
        return switch (refusal) {
            case Refusal.EmptySource() ->
                    source
                            + " holds an empty database at that moment. Nothing was changed. Name a"
                            + " later moment, or use a server that has data, or a backup";
            case Refusal.EpochTooHigh(long max) -> "the epoch must be at most " + max;
            case Refusal.EpochTooLow(long epoch, long used, long enough) ->
                    ("epoch %s is too low, because epoch %s was already used. Restore every server"
                                    + " with --epoch %s, or let --plan print the command")
                            .formatted(epoch, used, enough);
            case Refusal.PlanOutOfDate(long used) ->
                    "this plan is out of date, because epoch "
                            + used
                            + " was already used. Nothing was changed. If this server has joined"
                            + " the restored servers, start it. If only this server has another"
                            + " restore, use --back first. Otherwise make a new plan here, and run"
                            + " its command on every server";
            case Refusal.OtherTree() ->
                    source
                            + " has another tree at that moment than the plan. Nothing was"
                            + " changed. "
                            + USE_SOURCE_OF_PLAN;
            case Refusal.AlreadyBack _ -> "this server has already gone back";
            case Refusal.NotRestored() ->
                    "this server has no record of a restore. Nothing was changed. If the server was"
                        + " left out of the restore, start it as it is. To restore a saved copy,"
                        + " use --plan --from DATADIR/saved-N";
            case Refusal.OtherRestore(long last, long asked) ->
                    ("the last restore of this server was to %s, not to %s. Nothing was changed. If"
                                    + " the server was left out of that restore, start it as it is."
                                    + " To undo its own restore, run --back without a zxid")
                            .formatted(Zxid.toString(last), Zxid.toString(asked));
            case Refusal.NoWayBack noWay -> text(noWay, server, source);
            case Refusal.RestoreTooOld(long zxid, long epoch) ->
                    ("this server is in epoch %s, too long after the restore to %s. Nothing was"
                         + " changed. If the server has joined servers that have gone back, start"
                         + " it as it is. Otherwise use --plan --from %s, or the saved copy of a"
                         + " server whose old data reaches further")
                            .formatted(epoch, Zxid.toString(zxid), source);
        };
    }

    private static String text(Refusal.NoWayBack refusal, DataLocation server, String source) {
        String restore = "the restore to " + Zxid.toString(refusal.zxid());
        String why =
                switch (refusal.reason()) {
                    case LEFT_OUT ->
                            "this server was left out of "
                                    + restore
                                    + ", and seems to have copied the restored tree later";
                    case HAD_NO_DATA -> "this server had no data before " + restore;
                    case COPY_IS_GONE ->
                            "the files from before " + restore + " are gone from " + source;
                };
        if (!refusal.isMember()) {
            return why + ". Nothing was changed";
        }
        return why
                + ". Nothing was changed. If this server has the tree that you want, or no server"
                + " can go back, start it as it is. If fewer than a quorum of the servers can go"
                + " back, restore the saved copy of such a server on all servers, with --plan"
                + " --from saved-N. Otherwise stop all servers, and go back on the others. This"
                + " command then lets this server copy the tree of the others:\n"
                + "  "
                + server.restoreLine().add("--back", Zxid.toString(refusal.zxid()), "--replace");
    }
}
