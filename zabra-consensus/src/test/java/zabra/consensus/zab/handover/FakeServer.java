package zabra.consensus.zab.handover;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.HandOver;

/** Server 1 of five voters, in epoch 4. It writes down what it is asked to do. */
final class FakeServer implements Server, Server.Log, Leader, HandoverEffects {
    static final long EPOCH = 4;
    static final long LAST = 100;
    static final long TICK = 2_000;
    static final long SYNC_MILLIS = 10_000;

    /** A follower. It serves unless a test changes that. */
    final class Follower implements Learner {
        private final long sid;
        boolean zabra = true;
        boolean serving = true;
        long acked = LAST;
        long owesSince = Long.MAX_VALUE;
        Optional<LeaderPreference> preference = Optional.of(LeaderPreference.NORMAL);

        private Follower(long sid) {
            this.sid = sid;
        }

        @Override
        public boolean isIntroduced() {
            return true;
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
        public Optional<LeaderPreference> preference() {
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
            asked.add(message + " to " + sid);
        }
    }

    private final List<String> asked = new ArrayList<>();
    private final Shutdown shutdown = new Shutdown(this);
    private final Preferences preferences = new Preferences(this, LeaderPreference.NORMAL);
    private final Roster roster =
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
    long now;
    long acceptedEpoch = EPOCH;
    long durable = LAST;
    long delivered = LAST;
    boolean storing;
    boolean logQueueFull = true;
    boolean holdsClients = true;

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
        return preferences;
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
        return followers;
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
