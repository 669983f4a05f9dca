package zabra.interop.baddays;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A case in which ZooKeeper may do better, and why.
 *
 * @param cells a regular expression for the beginning of a cell's name
 * @param losses a regular expression for the {@link Attempt#losses} that the reason explains
 */
record Explanation(String cells, String losses, String reason) {
    /** The accepted cases. The manual prints the reason beside each cell that needs one. */
    static final List<Explanation> ALL =
            List.of(
                    new Explanation(
                            "cut/.*short",
                            "affected reads",
                            "Without a quorum, Zabra [stops"
                                + " answering](../../docs/failover.md#locks) before a session can"
                                + " expire. ZooKeeper answers with old data until `syncLimit`."),
                    new Explanation(
                            "migration/observer/.*short",
                            "(affected|other) (reads|sessions)",
                            "A reader knows only its own server, so it waits for each restart. Here"
                                + " Zabra has no [AOT cache](../../docs/machine.md#the-aot-cache),"
                                + " and on busy cores it then starts more slowly than ZooKeeper."
                                + " That can outlast a session of 6 s."),
                    new Explanation(
                            "recurring/pauses",
                            "wait",
                            "Zabra replaces a paused leader twice before it raises its timeout."
                                    + " Each election gives the session [its full"
                                    + " timeout](../../docs/failover.md#locks) again."),
                    new Explanation(
                            "recurring/lost-quorum",
                            "wait",
                            "Without a quorum, the leader [extends](../../docs/failover.md#locks)"
                                    + " the session, because its client may be waiting."));

    boolean covers(String cell, String loss) {
        return Pattern.compile(cells).matcher(cell).lookingAt() && loss.matches(losses);
    }
}
