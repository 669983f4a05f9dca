package zabra.consensus.lostdata;

import java.util.function.Predicate;
import zabra.protocol.Zxid;

/** All servers, and what has happened so far. A step changes a {@link #copy}. */
final class State {
    /** The end of {@link Log#OLD_ZNODES}. */
    static final long OLD_ZXID = Zxid.of(1, 1);

    private final Server[] servers;

    /** 0 until a leader proposes the write. */
    long writeZxid;

    /** 0 until a leader proposes the change of the members. */
    long changeZxid;

    /** The epoch in which the write was committed first; 0 for none. */
    int acknowledgedIn;

    /** The epoch that a leader has chosen for its successor; 0 for none. */
    int reservedEpoch;

    int losses;

    /** Whether an empty voter has taken a loss for a first start, while a voter was absent. */
    boolean beganAnew;

    State(Server... servers) {
        this.servers = servers;
    }

    State copy() {
        State next = new State(servers.clone());
        next.writeZxid = writeZxid;
        next.changeZxid = changeZxid;
        next.acknowledgedIn = acknowledgedIn;
        next.reservedEpoch = reservedEpoch;
        next.losses = losses;
        next.beganAnew = beganAnew;
        return next;
    }

    int size() {
        return servers.length;
    }

    Server get(int index) {
        return servers[index];
    }

    /** Returns that server, for a change of this state alone. */
    Server edit(int index) {
        return set(index, servers[index].copy());
    }

    /** As {@link #edit}, but the server first gives up what it was doing. */
    Server restart(int index) {
        return set(index, servers[index].restarted());
    }

    Server set(int index, Server server) {
        servers[index] = server;
        return server;
    }

    int those(Predicate<Server> test) {
        int set = 0;
        for (int index = 0; index < servers.length; index++) {
            if (test.test(servers[index])) {
                set |= Sets.of(index);
            }
        }
        return set;
    }

    long lastZxid(Log log) {
        return switch (log) {
            case NOTHING -> 0;
            case OLD_ZNODES -> OLD_ZXID;
            case WRITE -> writeZxid;
            case CHANGE -> changeZxid;
            case WRITE_AND_CHANGE -> Math.max(writeZxid, changeZxid);
        };
    }

    /** The zxid of that leader's next proposal. */
    long nextZxid(Server leader) {
        long last = lastZxid(leader.log);
        long first = Zxid.of(leader.currentEpoch, Zxid.counter(OLD_ZXID) + 1);
        return Math.max(last + 1, first);
    }

    boolean isNewer(Server one, Server other) {
        return one.currentEpoch == other.currentEpoch
                ? lastZxid(one.log) > lastZxid(other.log)
                : one.currentEpoch > other.currentEpoch;
    }

    /** The number of bits in {@link #zxids}. */
    static final int ZXIDS_BITS = 10;

    /** Both zxids, as one number. */
    int zxids() {
        return code(writeZxid) * 32 + code(changeZxid);
    }

    private static int code(long zxid) {
        return (int) (Zxid.epoch(zxid) * 4 + Zxid.counter(zxid));
    }

    /** All fields but the servers, as one number. */
    int code() {
        int epochs = (zxids() * 8 + acknowledgedIn) * 8 + reservedEpoch;
        return (epochs * 8 + losses) * 2 + (beganAnew ? 1 : 0);
    }
}
