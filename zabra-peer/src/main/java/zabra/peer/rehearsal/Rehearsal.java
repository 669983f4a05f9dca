package zabra.peer.rehearsal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;

/**
 * Simulates a failover of three peers, each with a client. They elect a leader, it dies, its client
 * connects to another server, and the others elect again. The time is simulated, too. One thread.
 */
public final class Rehearsal {
    private static final int SERVERS = 3;

    /** Simulated milliseconds. A rehearsal that takes longer is given up. */
    private static final int TIMEOUT_MILLIS = 60_000;

    private static final int STEP_MILLIS = 10;

    private final Map<Long, MemoryServer> actors = new TreeMap<>();
    private final List<MemoryClient> clients = new ArrayList<>();
    private final ArrayDeque<Runnable> network = new ArrayDeque<>();
    private final Membership membership;
    private long millis;

    private Rehearsal() {
        List<Member> members = new ArrayList<>();
        for (long sid = 1; sid <= SERVERS; sid++) {
            members.add(Member.parse(sid, "host" + sid + ":1:2:participant"));
        }
        membership = Membership.majority(0, members);
    }

    /**
     * Runs it once.
     *
     * @return how many clients had a write acknowledged after the leader died
     * @throws IllegalStateException if it does not end as it should, which is a bug
     */
    public static int play() {
        return new Rehearsal().perform();
    }

    private int perform() {
        for (long sid = 1; sid <= SERVERS; sid++) {
            actors.put(sid, new MemoryServer(this, sid));
        }
        actors.values().forEach(MemoryServer::dialVoters);
        until(() -> serving() == SERVERS);
        actors.values().forEach(actor -> clients.add(new MemoryClient(actor)));
        until(() -> haveAnswers(1));
        clients.forEach(MemoryClient::create);
        until(() -> haveAnswers(2));
        endLeader();
        until(() -> serving() == SERVERS - 1);
        MemoryServer home = actors.values().iterator().next();
        for (MemoryClient client : clients) {
            client.goTo(actors.getOrDefault(client.server().sid(), home));
        }
        until(() -> haveAnswers(3));
        clients.forEach(MemoryClient::setData);
        until(() -> haveAnswers(4));
        return clients.size();
    }

    private long serving() {
        return actors.values().stream().filter(MemoryServer::isServing).count();
    }

    private boolean haveAnswers(int count) {
        return clients.stream().allMatch(client -> client.frames() >= count);
    }

    private void endLeader() {
        MemoryServer leader =
                actors.values().stream().filter(MemoryServer::leads).findFirst().orElseThrow();
        actors.remove(leader.sid());
        leader.end();
        actors.values().forEach(other -> other.reachable(leader.sid(), false));
    }

    /** Something to wait for. */
    private interface Condition {
        boolean holds();
    }

    private void until(Condition condition) {
        long end = millis + TIMEOUT_MILLIS;
        settle();
        while (!condition.holds()) {
            if (millis >= end) {
                throw new IllegalStateException("a rehearsed fail-over does not end");
            }
            millis += STEP_MILLIS;
            settle();
        }
    }

    /** Runs everything that is due now. */
    private void settle() {
        boolean worked = true;
        while (worked) {
            worked = false;
            for (MemoryServer actor : List.copyOf(actors.values())) {
                worked |= actor.work();
            }
            for (Runnable next = network.poll(); next != null; next = network.poll()) {
                worked = true;
                next.run();
            }
        }
    }

    // ---- for the actors

    Membership membership() {
        return membership;
    }

    long millis() {
        return millis;
    }

    /** A running server, or null. */
    MemoryServer actor(long sid) {
        return actors.get(sid);
    }

    Collection<MemoryServer> others(MemoryServer than) {
        return actors.values().stream().filter(actor -> actor != than).toList();
    }

    /** Queues a network event behind those that are pending. */
    void carry(Runnable arrival) {
        network.add(arrival);
    }
}
