package zabra.simulator.check;

import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.Zxid;

/** The zxids that a session is shown never decrease, whatever servers it goes to. */
final class TimeNeverRunsBack implements Check {
    private static final String RULE = "a session's time never runs back";

    private final RuleCounts counts;
    private final Map<Long, Long> seen = new TreeMap<>();

    TimeNeverRunsBack(RuleCounts counts) {
        this.counts = counts;
    }

    @Override
    public void connected(Connection connection) {
        seen.merge(connection.session().id(), connection.lastZxidSeen(), Math::max);
    }

    @Override
    public void heard(Connection connection, long zxid) {
        Session session = connection.session();
        counts.checked(RULE);
        Long before = seen.put(session.id(), zxid);
        if (before != null && zxid < before) {
            throw new Violation(
                    RULE,
                    session + " saw " + Zxid.toString(zxid) + " after " + Zxid.toString(before));
        }
    }
}
