package zabra.interop.ensemble;

import java.util.List;
import java.util.regex.Pattern;
import zabra.interop.server.Await;

/**
 * What a server has logged about its joins since some moment. A ZooKeeper must log at the level
 * INFO.
 *
 * @param offset the length of the log at that moment
 */
record LogSince(Member member, int offset) {
    /** Both products log one such line each time that they turn to a leader. */
    private static final Pattern ATTEMPT =
            Pattern.compile(
                    "(?m)(QuorumPeer (FOLLOWING|OBSERVING)|(FOLLOWING|OBSERVING) - .* was"
                            + " elected)$");

    private static final Pattern LEADING = Pattern.compile("LEADING - LEADER ELECTION TOOK");

    private static final Pattern OPENED = Pattern.compile(" Recovered 0x| is damaged: ");

    private static final Pattern CATCH_UP =
            Pattern.compile("Getting a diff|Getting a snapshot|Truncating log to get in sync");

    /** How a leader brings a server up to date. */
    enum CatchUp {
        DIFFERENCE,
        TRUNCATION,
        SNAPSHOT
    }

    static LogSince now(Member member) {
        return new LogSince(member, member.log().length());
    }

    /** How often the server has tried to join a leader. */
    int attempts() {
        return (int) ATTEMPT.matcher(text()).results().count();
    }

    /** Whether the server has won an election. */
    boolean wasElected() {
        return LEADING.matcher(text()).find();
    }

    /**
     * Waits until Zabra has read its directory, and fails if it finds damage. The server would copy
     * the leader's state then, and its tree would hide that.
     */
    void expectOpened() {
        Await.until(
                member + " reads its directory",
                Ensemble.PATIENCE,
                () -> !member.isAlive() || OPENED.matcher(text()).find());
        List<String> lines = text().lines().filter(OPENED.asPredicate()).toList();
        if (lines.isEmpty() || !lines.getFirst().contains(" Recovered 0x")) {
            throw new AssertionError(
                    member + " does not open its directory: " + lines + "\n" + text());
        }
    }

    /** One for each attempt of a ZooKeeper in which a leader has begun to bring it up to date. */
    List<CatchUp> catchUps() {
        return CATCH_UP.matcher(text())
                .results()
                .map(found ->
                        switch (found.group()) {
                            case "Getting a diff" -> CatchUp.DIFFERENCE;
                            case "Getting a snapshot" -> CatchUp.SNAPSHOT;
                            default -> CatchUp.TRUNCATION;
                        })
                .toList();
    }

    private String text() {
        return member.log().substring(offset);
    }
}
