package zabra.consensus.zab.handover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.Probe;

/** Server 1 of five voters, in epoch 4. It writes down what it is asked to do. */
final class FakeServer implements Server, Server.Log, Leader, HandoverEffects {
    static final long EPOCH = 4;
    static final long LAST = 100;
    static final long TICK = 2_000;
    static final long SYNC_MILLIS = 10_000;

    /** A follower. It is Zabra and serves, unless a test changes that. */
    final class Follower implements Learner {
        private final long sid;
        boolean zabra = true;
        boolean serving = true;
        boolean receives;
        boolean connected = true;
        final List<Probe> unanswered = new ArrayList<>();
        long acked = LAST;
        long owesSince = Long.MAX_VALUE;
        LeaderPreference preference = LeaderPreference.NORMAL;

        private Follower(long sid) {
            this.sid = sid;
        }

        @Override
        public boolean isIntroduced() {
            return true;
        }

        @Override
        public boolean waitsForLog() {
            return !serving && !receives;
        }

        @Override
        public boolean isServing() {
            return serving;
        }

        @Override
        public boolean supportsHandover() {
            return zabra && serving;
        }

        @Override
        public long sid() {
            return sid;
        }

        @Override
        public boolean isVoter() {
            return true;
        }

        @Override
        public long acked() {
            return acked;
        }

        @Override
        public LeaderPreference preference() {
            return preference;
        }

        @Override
        public long servingSince() {
            return 0;
        }

        @Override
        public long owesSince() {
            return owesSince;
        }

        @Override
        public void send(QuorumMessage message) {
            if (message instanceof Probe probe) {
                unanswered.add(probe);
            } else {
                asked.add(message + " to " + sid);
            }
        }
    }

    private final List<String> asked = new ArrayList<>();
    private final Shutdown shutdown = new Shutdown(this);
    Roster roster =
            Roster.fixed(
                    1,
                    Membership.parse(
                            """
                            server.1=a:1:2
                            server.2=b:1:2
                            server.3=c:1:2
                            server.4=d:1:2
                            server.5=e:1:2
                            version=1\
                            """));
    private final List<Follower> followers =
            List.of(new Follower(2), new Follower(3), new Follower(4), new Follower(5));
    final Map<Long, Consumer<String>> ownProbes = new TreeMap<>();
    LeaderPreference preference = LeaderPreference.NORMAL;
    long now;
    long acceptedEpoch = EPOCH;
    long durable = LAST;
    long delivered = LAST;
    boolean storing;
    boolean logQueueFull = true;
    boolean holdsClients = true;
    int stalls;

    Follower follower(int sid) {
        return followers.get(sid - 2);
    }

    /** What was asked since the last call. */
    List<String> asked() {
        List<String> all = List.copyOf(asked);
        asked.clear();
        return all;
    }

    @Override
    public long sid() {
        return 1;
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public long ticks(int ticks) {
        return ticks * TICK;
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    public Log history() {
        return this;
    }

    @Override
    public HandoverEffects effects() {
        return this;
    }

    @Override
    public Shutdown shutdown() {
        return shutdown;
    }

    @Override
    public Preferences preferences() {
        return new Preferences(this, preference);
    }

    @Override
    public void probe(long target, Consumer<String> problem) {
        ownProbes.put(target, problem);
    }

    @Override
    public void leaderStays(long preferred, MoveAnswer why) {
        asked.add("stays: " + why.verdict() + " " + why.server());
    }

    @Override
    public void expectLeader(long leader, long epoch) {
        asked.add("expect " + leader + " in " + epoch);
    }

    @Override
    public void look(String why) {
        asked.add("look: " + why);
    }

    @Override
    public void change(HandOver message) {
        asked.add("change to " + message.successor());
    }

    @Override
    public void leave(long successor, long zxid) {
        asked.add("leave for " + successor);
    }

    @Override
    public long lastLogged() {
        return LAST;
    }

    @Override
    public long durable() {
        return durable;
    }

    @Override
    public long delivered() {
        return delivered;
    }

    @Override
    public boolean isDurable() {
        return durable == LAST;
    }

    @Override
    public boolean hasSteps() {
        return storing;
    }

    @Override
    public long acceptedEpoch() {
        return acceptedEpoch;
    }

    @Override
    public void storeAcceptedEpoch(long epoch) {
        asked.add("store " + epoch);
    }

    @Override
    public List<Follower> learners() {
        return followers.stream().filter(follower -> follower.connected).toList();
    }

    @Override
    public boolean isAllCommitted() {
        return delivered == LAST;
    }

    @Override
    public long electionRound() {
        return 1;
    }

    @Override
    public long syncMillis() {
        return SYNC_MILLIS;
    }

    @Override
    public boolean isLogQueueFull() {
        return logQueueFull;
    }

    @Override
    public boolean holdsClients() {
        return holdsClients;
    }

    @Override
    public void stallEndedRole() {
        stalls++;
    }

    @Override
    public void sendLast(HandOver message) {
        asked.add("name " + message.successor());
    }

    @Override
    public void resigned() {
        asked.add("resigned");
    }

    @Override
    public void left() {
        asked.add("left");
    }

    @Override
    public void diskTooSlow(String why) {
        asked.add("disk too slow");
    }

    @Override
    public void handedOverForDisk(String why) {
        asked.add("handed over for disk");
    }

    @Override
    public void nextEpochReserved() {
        asked.add("next epoch reserved");
    }
}
