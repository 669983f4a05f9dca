package zabra.consensus.quorum;

import java.util.Optional;
import java.util.function.Consumer;
import zabra.protocol.Zxid;

/**
 * Who belongs to the ensemble now, as one server knows it. Everything that counts voters asks here
 * each time.
 *
 * <p>A change of the membership is a transaction, and its zxid is the version of the new
 * membership. It counts from the moment when it is logged: until it is committed, every decision
 * needs a quorum of the present members and one of the proposed members. There is one change at a
 * time.
 */
public final class Roster {
    private final long sid;
    private final boolean changes;
    private final Consumer<Memberships> listener;
    private Memberships now;
    private Quorums quorums;
    private Quorums electorate;
    private String text;
    private String proposedText;
    private int count;

    /**
     * @param sid this server
     * @param changes whether the membership may change; otherwise {@code start} stays in force
     * @param listener is told about each change. It must store it before anything that is written
     *     to disk later
     */
    public Roster(long sid, Memberships start, boolean changes, Consumer<Memberships> listener) {
        this.sid = sid;
        this.changes = changes;
        this.listener = listener;
        set(start);
    }

    /** One that never changes. */
    public static Roster fixed(long sid, Membership membership) {
        return new Roster(sid, Memberships.of(membership), false, _ -> {});
    }

    private void set(Memberships next) {
        now = next;
        quorums = next.quorums();
        electorate = next.electorate();
        text = next.current().text();
        proposedText = next.proposed().map(Membership::text).orElse(null);
        count++;
    }

    private void change(Membership current, Optional<Membership> proposed) {
        set(new Memberships(current, proposed));
        listener.accept(now);
    }

    // ---- questions

    /** Whether the membership may change. */
    public boolean changes() {
        return changes;
    }

    /** The membership in force, and the proposed one. */
    public Memberships now() {
        return now;
    }

    /** The membership in force. */
    public Membership current() {
        return now.current();
    }

    /** The text of the membership in force. */
    public String text() {
        return text;
    }

    /** The text of the proposed membership; null without one. */
    public String proposedText() {
        return proposedText;
    }

    /** Another number after each change. */
    public int count() {
        return count;
    }

    /** Who decides at present. */
    public Quorums quorums() {
        return quorums;
    }

    /**
     * All who may vote in an election or be elected. While a change is half done, that can be more
     * servers than {@link #quorums} knows; see {@link #hear}.
     */
    public Quorums electorate() {
        return electorate;
    }

    /** Whether that server's vote counts. */
    public boolean isVoter(long other) {
        return quorums.voters().contains(other);
    }

    /** Whether this server's vote counts. */
    public boolean votes() {
        return isVoter(sid);
    }

    /** Whether this server votes, or would vote after a change of which it has heard. */
    public boolean isInElectorate() {
        return electorate.voters().contains(sid);
    }

    /**
     * Whether this server is an observer. A server that belongs to no membership is not: it follows
     * without a vote, so that it can become a voter at once.
     */
    public boolean observes() {
        return now.current().members().containsKey(sid) && !votes();
    }

    /** Whether that server belongs to the present or to the proposed membership. */
    public boolean isMember(long other) {
        return now.current().members().containsKey(other)
                || now.latest().members().containsKey(other);
    }

    /**
     * The zxid of the proposed change, if it is in this range.
     *
     * @return 0 if there is none
     */
    public long proposedWithin(long after, long upTo) {
        long version = now.proposed().map(Membership::version).orElse(0L);
        return version > after && version <= upTo ? version : 0;
    }

    // ---- changes

    /**
     * A change is about to be logged. The one before it was committed, even if this server has not
     * heard of that yet: a leader proposes one at a time.
     */
    public void logging(Membership next) {
        if (changes && next.version() > now.latest().version()) {
            change(now.latest(), Optional.of(next));
        }
    }

    /** The leader's history has this change, perhaps as a part of a state that it sent. */
    public void learn(Membership next) {
        if (changes && next.version() > now.latest().version()) {
            change(now.current(), Optional.of(next));
        }
    }

    /** All transactions up to {@code zxid} are committed. */
    public void committed(long zxid) {
        if (now.proposed().isPresent() && now.latest().version() <= zxid) {
            change(now.latest(), Optional.empty());
        }
    }

    /** The transactions after {@code zxid} were removed from this server's history. */
    public void truncated(long zxid) {
        if (now.proposed().isPresent() && now.latest().version() > zxid) {
            change(now.current(), Optional.empty());
        }
    }

    /**
     * A state takes the place of this server's history.
     *
     * @param inState the membership in that state
     */
    public void replaced(Optional<Membership> inState) {
        Optional<Membership> next =
                inState.filter(state -> changes && state.version() > now.current().version());
        if (!next.equals(now.proposed())) {
            change(now.current(), next);
        }
    }

    /**
     * That membership is in force, says another server.
     *
     * @return whether this server did not know it
     */
    public boolean adopt(Membership inForce) {
        if (!changes || inForce.version() <= now.current().version()) {
            return false;
        }
        change(inForce, now.proposed().filter(next -> next.version() > inForce.version()));
        return true;
    }

    /**
     * Another voter has logged this change, and this server has not. The next leader may have it,
     * too, and may be a server that it adds. This is forgotten with the next change that this
     * server logs or learns.
     */
    public void hear(Membership next) {
        long known = now.heard().orElse(now.latest()).version();
        if (changes && next.version() > known) {
            setHeard(Optional.of(next));
        }
    }

    /** Forgets what {@link #hear} was told. */
    public void forgetHeard() {
        if (now.heard().isPresent()) {
            setHeard(Optional.empty());
        }
    }

    private void setHeard(Optional<Membership> heard) {
        set(now.withHeard(heard));
        listener.accept(now);
    }

    /**
     * The first version of a membership that the ensemble never agreed on: the beginning of the
     * first leader's epoch.
     */
    public void begin(long epoch) {
        if (now.latest().version() == 0) {
            learn(now.current().withVersion(Zxid.of(epoch, 0)));
        }
    }
}
