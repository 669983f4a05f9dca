package zabra.consensus.zab;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.zab.handover.DiskLag;
import zabra.protocol.quorum.Notification;

/**
 * How long the start of an epoch may make no progress, for the elected server and for those that
 * join it. All links or all disks may be slow, so the waits for a server double when it fails, up
 * to initLimit.
 */
final class StartWaits {
    private static final int DIAL_TIMEOUTS = 2;

    private final PhaseContext member;
    private final ZabOptions.Timing timing;

    /** The members whose last vote lacks the mark of the fast failover. */
    private final Set<Long> unmarked = new TreeSet<>();

    /** The failed attempts of each elected server. Another one's failure says nothing about it. */
    private final Map<Long, Integer> failures = new TreeMap<>();

    /** The running time at which the last dial to each leader began. */
    private final Map<Long, Long> dialsBegan = new TreeMap<>();

    /** How long the last successful dial took, with TLS and SASL, even if it came too late. */
    private long lastDialMillis;

    StartWaits(PhaseContext member) {
        this.member = member;
        timing = member.options().timing();
    }

    void voted(long from, Notification vote) {
        if (vote.fastFailover()) {
            unmarked.remove(from);
        } else if (member.roster().isMember(from)) {
            unmarked.add(from);
        }
    }

    /** This server is part of an established epoch. */
    void established() {
        failures.clear();
        if (member.failover().isOn()) {
            unmarked.clear();
        }
    }

    void dialBegins(long leader) {
        dialsBegan.put(leader, member.pace().running());
    }

    void dialEnded(long leader, boolean connected) {
        Long began = dialsBegan.remove(leader);
        if (began != null && connected) {
            lastDialMillis = member.pace().running() - began;
        }
    }

    /** The server that this one has elected last has made no progress. */
    void failed() {
        failures.put(elected(), Math.min(failedAttempts() + 1, Integer.SIZE));
    }

    /**
     * Whether the short waits apply. ZooKeeper is silent while it prepares an epoch, and an
     * operator who has switched the fast failover off expects the limits to count.
     */
    boolean areShort() {
        return member.failover().isEnabled() && unmarked.isEmpty();
    }

    /** For a connection to the elected server. */
    long dialMillis() {
        return doubled(firstDialMillis());
    }

    private long firstDialMillis() {
        return Math.max(DIAL_TIMEOUTS * member.failover().configuredMillis(), 2 * lastDialMillis);
    }

    /** For the connections of a quorum. A voter may first have to give up another server. */
    long quorumMillis() {
        long shortMillis = firstDialMillis() + member.failover().configuredMillis();
        return doubled(areShort() ? shortMillis : timing.tickMillis());
    }

    /** For a step that needs the disk of the other server, which sends a sign of life each tick. */
    long stepMillis() {
        long hangingMillis = DiskLag.HANGING_TIMEOUTS * member.failover().configuredMillis();
        return doubled(Math.max(Math.max(hangingMillis, member.ticks(3) / 2), firstDialMillis()));
    }

    /** The same for the elected server, which first wants to hear its voters leave. */
    long electedStepMillis() {
        return Math.min(stepMillis() + member.failover().configuredMillis(), limitMillis());
    }

    /** For any step, if another election would only bring the same servers together. */
    long longMillis() {
        long millis = Math.min(timing.syncMillis(), timing.stallMillis()) << failedAttempts();
        return Math.clamp(millis, areShort() ? stepMillis() : 0, limitMillis());
    }

    long limitMillis() {
        return member.ticks(timing.initLimit());
    }

    /** Grows slowly, because in a partition many attempts fail however long they wait. */
    private long doubled(long firstMillis) {
        return Math.min(firstMillis << (failedAttempts() / 3), limitMillis());
    }

    private int failedAttempts() {
        return failures.getOrDefault(elected(), 0);
    }

    private long elected() {
        return member.voting().election().vote().leader();
    }
}
