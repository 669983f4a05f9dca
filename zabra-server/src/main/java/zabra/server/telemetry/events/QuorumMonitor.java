package zabra.server.telemetry.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import zabra.admin.reports.ServerFacts;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Census;
import zabra.consensus.zab.LostLearner;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.Contact;
import zabra.peer.ensemble.MemberView;
import zabra.peer.port.Clock;

/**
 * Explains why a member has no quorum, or is close to losing it: which voters do not answer, and
 * which learners a leader has lost. The replica thread reports; any thread may ask.
 */
public final class QuorumMonitor {
    /** Ticks until the first warning. A normal start or election is faster. */
    private static final int FIRST_TICKS = 5;

    /** Longer than the restart of a follower. */
    private static final long FOLLOWERS_MILLIS = 60_000;

    private static final String FOREIGN =
            "the two servers have the data of different ensembles. See \"The disk of another"
                    + " ensemble\" in docs/recovery.md";

    private final long sid;
    private final Supplier<Membership> members;
    private final Supplier<List<Contact>> contacts;
    private final WarningBackoff idle;
    private final WarningBackoff fewFollowers;

    private final Set<Long> withoutData = ConcurrentHashMap.newKeySet();
    private final Set<Long> foreign = ConcurrentHashMap.newKeySet();
    private final List<String> startNotes = new CopyOnWriteArrayList<>();
    private final Membership membersAtStart;
    private volatile MemberView view = MemberView.LOOKING;
    private volatile String lookingBecause = "";
    private volatile Optional<Abstention> abstention = Optional.empty();

    /** The voters that this server waits for, because it has no data. */
    private volatile List<Long> awaited = List.of();

    /** Replica thread only. */
    private boolean ticked;

    /**
     * @param members the membership in force, as of now
     * @param contacts what is known of the other members, as of now
     */
    public QuorumMonitor(
            Clock clock,
            int tickMillis,
            long sid,
            Supplier<Membership> members,
            Supplier<List<Contact>> contacts) {
        this.sid = sid;
        this.members = members;
        this.membersAtStart = members.get();
        this.contacts = contacts;
        this.idle = new WarningBackoff(clock, (long) FIRST_TICKS * tickMillis);
        this.fewFollowers = new WarningBackoff(clock, FOLLOWERS_MILLIS);
    }

    /**
     * Adds a possible cause of a missing quorum that the start has found. The text is shown until
     * the members change. Any thread.
     */
    public void addStartNote(String sentences) {
        startNotes.add(" " + sentences);
    }

    /** As {@link zabra.peer.port.PeerEvents#memberChanged}. */
    void changed(MemberView now, String why) {
        if (view.serving() && !now.serving()) {
            idle.begin();
        }
        if (now.role() == Role.LOOKING) {
            lookingBecause = why;
        }
        view = now;
    }

    /** As {@link zabra.peer.port.PeerEvents#leaderRefused}. */
    void refused(long leader, String why) {
        lookingBecause = "leader " + leader + " is behind this server: " + why;
    }

    /** As {@link zabra.peer.port.PeerEvents#abstains}. */
    void abstains(Optional<Abstention> why) {
        abstention = why;
    }

    /**
     * As {@link zabra.peer.port.PeerEvents#foreignData}.
     *
     * @return an error, if this is news
     */
    Optional<String> foreignData(long other, boolean isForeign) {
        if (!isForeign) {
            foreign.remove(other);
        }
        return isForeign && foreign.add(other)
                ? Optional.of("This server ignores server " + other + ": " + FOREIGN)
                : Optional.empty();
    }

    /** As {@link zabra.peer.port.PeerEvents#waitsFor}. */
    void waitsFor(SortedSet<Long> voters) {
        awaited = List.copyOf(voters);
    }

    /** As {@link zabra.peer.port.PeerEvents#voted}. Any thread. */
    void voted(long from, boolean hasData) {
        if (hasData) {
            withoutData.remove(from);
        } else if (members.get().isVoter(from)) {
            withoutData.add(from);
        }
    }

    /**
     * Checks the quorum.
     *
     * @param census the followers, if this member leads
     * @return a warning, if one is due
     */
    Optional<String> tick(Census census) {
        if (!ticked) {
            // From now on others can reach this server.
            ticked = true;
            idle.begin();
        }
        if (!view.serving()) {
            String why = idle.isDue() ? whyIdle() : "";
            return why.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Character.toUpperCase(why.charAt(0)) + why.substring(1));
        }
        if (census.writes() == Census.Writes.NOT_BEGUN
                || census.followers().size() == followersMax()) {
            fewFollowers.begin();
        }
        return fewFollowers.isDue() ? Optional.of(whoIsMissing(census)) : Optional.empty();
    }

    private int followersMax() {
        return members.get().voters().size() - 1;
    }

    private String whoIsMissing(Census census) {
        Membership membership = members.get();
        StringBuilder text = new StringBuilder("Only ");
        text.append(followers(census)).append(" for ").append(fewFollowers.duration());
        text.append(": ").append(meaning(census)).append('.');
        for (Contact other : contacts.get()) {
            if (membership.isVoter(other.sid()) && !census.followers().contains(other.sid())) {
                text.append(
                        about(
                                other,
                                other.answers()
                                        ? "it is connected, but does not follow"
                                        : other.problem()));
            }
        }
        return text.toString();
    }

    private static String about(Contact other, String problem) {
        return " Server "
                + other.sid()
                + " ("
                + other.address()
                + "): "
                + (problem.isEmpty() ? "no answer yet" : problem)
                + ".";
    }

    /** Why this member does not serve. */
    String whyIdle() {
        Membership membership = members.get();
        Set<Long> answering = new TreeSet<>();
        if (membership.isVoter(sid)) {
            answering.add(sid);
        }
        List<String> missing = new ArrayList<>();
        for (Contact other : contacts.get()) {
            if (!membership.isVoter(other.sid())) {
                continue;
            }
            if (other.answers()) {
                answering.add(other.sid());
                if (foreign.contains(other.sid())) {
                    missing.add(about(other, FOREIGN));
                } else if (withoutData.contains(other.sid())) {
                    missing.add(
                            about(
                                    other,
                                    "it does not vote: it has no data or no log, or waits after a"
                                            + " restore"));
                }
            } else {
                missing.add(about(other, other.problem()));
            }
        }
        boolean quorum = membership.quorums().containsQuorum(answering);
        return (quorum ? "not serving for " : "no quorum for ")
                + idle.duration()
                + ": "
                + answering.size()
                + " of "
                + membership.voters().size()
                + " voters answer."
                + (quorum && awaited().isEmpty() ? state() : "")
                + abstention.map(why -> describe(why, answering)).orElse("")
                + String.join("", missing)
                + (!quorum && membership.hasSameMembers(membersAtStart)
                        ? String.join("", startNotes)
                        : "");
    }

    /** Why no quorum confirms the leader, while this member still has its role. */
    String whyUnconfirmed() {
        Membership membership = members.get();
        String missing =
                contacts.get().stream()
                        .filter(other -> membership.isVoter(other.sid()) && !other.answers())
                        .map(other -> about(other, other.problem()))
                        .collect(Collectors.joining());
        return "no quorum confirms its leader."
                + (missing.isEmpty()
                        ? " Look for frozen servers, and at the network between the servers."
                        : missing);
    }

    /** Empty while this member votes. */
    Optional<ServerFacts.Abstains> abstains() {
        return abstention
                .filter(_ -> !view.serving())
                .map(why ->
                        new ServerFacts.Abstains(
                                why.text(),
                                awaited(),
                                why != Abstention.DAMAGED && why != Abstention.RESTORED));
    }

    /** Whether that member answers on its election connection. */
    boolean hears(long other) {
        return contacts.get().stream().anyMatch(one -> one.sid() == other && one.answers());
    }

    private List<Long> awaited() {
        return abstention.filter(this::looksWithoutData).isPresent() ? awaited : List.of();
    }

    private boolean looksWithoutData(Abstention why) {
        return why != Abstention.RESTORED && view.role() == Role.LOOKING;
    }

    private String describe(Abstention why, Set<Long> answering) {
        String text = " This server does not vote, because " + why.text() + ".";
        if (!looksWithoutData(why)) {
            return text;
        }
        List<Long> voters = awaited;
        List<Long> present = answering.stream().filter(other -> other != sid).toList();
        String advice = " If no leader comes, see";
        if (!voters.isEmpty()) {
            advice =
                    (" It waits for %1$s, which may have writes that the other voters lack. Start"
                         + " or restart %1$s with the server.N lines of this server. It is server"
                         + " %2$d by its file myid: correct that file if the number is wrong. See")
                            .formatted(names(voters), sid);
        } else if (!present.isEmpty()) {
            advice = " It waits for an election with " + names(present) + "." + advice;
        }
        return text + advice + " \"A server waits for others\" in docs/recovery.md.";
    }

    private static String names(List<Long> sids) {
        return (sids.size() == 1 ? "server " : "servers ")
                + sids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Describes the state of a member that reaches a quorum but does not serve. */
    private String state() {
        MemberView now = view;
        String doing =
                switch (now.role()) {
                    case LOOKING -> " This server has no leader.";
                    case LEADING -> " This server was elected and waits for followers.";
                    case FOLLOWING, OBSERVING ->
                            " This server gets its state from leader " + now.leader() + ".";
                };
        String why = lookingBecause;
        return why.isEmpty() ? doing : doing + " The last attempt ended: " + why + ".";
    }

    /**
     * What happened to a learner, and what that means.
     *
     * @param remoteAddress where it was connected from
     */
    String lost(LostLearner lost, String remoteAddress) {
        if (lost.sid() < 0) {
            return "Server at " + remoteAddress + " was not let in: " + lost.why();
        }
        String address =
                contacts.get().stream()
                        .filter(contact -> contact.sid() == lost.sid())
                        .map(Contact::address)
                        .findFirst()
                        .orElse(remoteAddress);
        return (lost.voter() ? "Follower " : "Observer ")
                + lost.sid()
                + " ("
                + address
                + ") is gone: "
                + lost.why()
                + (lost.voter() ? left(lost.left()) : ". Writes do not need it");
    }

    private String left(Census census) {
        return census.writes() == Census.Writes.NOT_BEGUN
                ? ""
                : ". " + followers(census) + " left: " + meaning(census);
    }

    private String followers(Census census) {
        return census.followers().size() + " of " + followersMax() + " followers";
    }

    private static String meaning(Census census) {
        return switch (census.writes()) {
            case NOT_BEGUN -> "this server does not lead";
            case SAFE -> "writes survive one more failure";
            case AT_RISK -> "one more failure stops all writes";
            case STOPPED -> "no quorum, all writes stop";
        };
    }
}
