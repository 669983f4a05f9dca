package zabra.consensus.zab;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.consensus.election.Standing;
import zabra.consensus.quorum.Quorums;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.HistoryEnd;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * Decides which votes an election counts, from the history of the candidate. A vote for the same
 * server with another history counts at once. The filter also tells operators about a vote that it
 * keeps ignoring.
 */
final class VoteFilter {
    private enum Verdict {
        COUNTS,
        /** The sender or the candidate has the data of another ensemble. */
        FOREIGN,
        /**
         * A quorum has accepted the current epoch of this server, and seems to have forgotten it.
         * If this server connected, the leader would move to a higher epoch and hide that.
         */
        EARLIER_EPOCH,
        /** A restore has excluded this history. {@link Discovery} checks the real histories. */
        EXCLUDED,
        /** The candidate has led with this history, and lacked a committed transaction. */
        REFUSED
    }

    /**
     * The history with which a leader was elected, and the time of the next attempt. The state that
     * a healthy leader sends can lag behind its commits, so one refusal is not final.
     */
    private record Refusal(HistoryEnd history, long retryAt) {
        /** Each election raises the epoch, and followers may remember another zxid. */
        boolean covers(HistoryEnd other, boolean leads) {
            return other.epoch() == history.epoch()
                    ? leads || other.zxid() == history.zxid()
                    : other.epoch() > history.epoch() && other.zxid() == history.zxid();
        }
    }

    private final PhaseContext member;
    private final Map<Long, Refusal> refusals = new TreeMap<>();

    /** Since when each voter has had a leader of an earlier epoch. */
    private final Map<Long, Long> earlierSince = new TreeMap<>();

    /** The voters whose last vote in an election has counted. */
    private final Set<Long> counted = new TreeSet<>();

    /** The last vote of each member, for what that vote says about its sender's data. */
    private final Map<Long, Notification> lastVotes = new TreeMap<>();

    /** The last verdict that operators were told about each server. */
    private final Map<Long, Verdict> reported = new TreeMap<>();

    VoteFilter(PhaseContext member) {
        this.member = member;
    }

    boolean ignores(long from, Notification vote) {
        return judge(from, vote) != Verdict.COUNTS;
    }

    /** Notes a vote that came in any phase. */
    void noteEnsemble(long from, Notification vote) {
        if (member.roster().isMember(from)) {
            lastVotes.put(from, vote);
            member.effects().foreignData(from, isForeign(from));
        }
    }

    /** Whether both servers know the id of their ensemble, and the ids differ. */
    boolean isForeign(long server) {
        long theirs = idOf(server);
        return theirs != 0 && areOfDifferentEnsembles(member.replica().ensembleId(), theirs);
    }

    /** Whether only one of the two servers is known to have an id, or the ids differ. */
    boolean mayBeForeign(long server) {
        return idOf(server) != member.replica().ensembleId();
    }

    private long idOf(long server) {
        return lastVotes.containsKey(server) ? lastVotes.get(server).ensembleId() : 0;
    }

    /** An id of 0 is not known. */
    static boolean areOfDifferentEnsembles(long id, long other) {
        return id != 0 && other != 0 && id != other;
    }

    /**
     * Whether a running voter has the data of another ensemble or of a single server, and none has
     * this server's id.
     */
    boolean meetsOnlyOtherData() {
        boolean other = false;
        for (long sid : runningWithData()) {
            if (idOf(sid) != 0 && !isForeign(sid)) {
                return false;
            }
            long offered = lastVotes.get(sid).offeredZxid();
            other |= isForeign(sid) || (idOf(sid) == 0 && offered > 0 && Zxid.epoch(offered) == 0);
        }
        return other;
    }

    /**
     * Whether this server's copy must give way: to a restore, or to the voters with data, if they
     * have another id and no absent voter can outweigh them.
     */
    boolean isCopyOutvoted() {
        if (lastVotes.keySet().stream()
                .anyMatch(sid -> isRunning(sid) && lastVotes.get(sid).restored())) {
            return true;
        }
        Set<Long> foreign = runningWithData();
        foreign.removeIf(sid -> !isForeign(sid));
        Quorums quorums = member.roster().quorums();
        boolean allRun =
                quorums.voters().stream().allMatch(sid -> sid == member.sid() || isRunning(sid));
        return !foreign.isEmpty()
                && meetsOnlyOtherData()
                && (allRun || quorums.containsQuorum(foreign));
    }

    /** The running voters that vote with their own data. */
    private Set<Long> runningWithData() {
        Set<Long> voters = new TreeSet<>(member.roster().quorums().voters());
        voters.removeIf(sid ->
                !isRunning(sid)
                        || Standing.of(lastVotes.get(sid))
                                .filter(each ->
                                        each instanceof Standing.Votes
                                                || each instanceof Standing.Withdraws)
                                .isEmpty());
        return voters;
    }

    private boolean isRunning(long sid) {
        return lastVotes.containsKey(sid) && !member.voting().election().isAbsent(sid);
    }

    private Verdict judge(long from, Notification vote) {
        if (!member.roster().isVoter(from)) {
            return Verdict.COUNTS;
        }
        if (isForeign(from) || isForeign(vote.leader())) {
            return Verdict.FOREIGN;
        }
        History own = member.history();
        HistoryEnd candidate = new HistoryEnd(vote.peerEpoch(), vote.zxid());
        boolean leads = vote.state() != PeerState.LOOKING;
        if (candidate.epoch() < own.currentEpoch() && (leads || !isCandidate())) {
            return own.hasData() || !own.isVoting() ? Verdict.EARLIER_EPOCH : Verdict.COUNTS;
        }
        if (own.exclusion().filter(each -> each.excludes(candidate)).isPresent()) {
            return Verdict.EXCLUDED;
        }
        Refusal refusal = refusals.get(vote.leader());
        return refusal != null && member.now() < refusal.retryAt && refusal.covers(candidate, leads)
                ? Verdict.REFUSED
                : Verdict.COUNTS;
    }

    /** A candidate beats an earlier epoch with its own vote. Other servers would adopt it. */
    private boolean isCandidate() {
        return member.roster().electorate().weight(member.options().sid()) > 0;
    }

    /** Notes a vote that came during an election. */
    void heard(long from, Notification vote) {
        Verdict verdict = judge(from, vote);
        boolean looks = vote.state() == PeerState.LOOKING;
        if (verdict == Verdict.EARLIER_EPOCH && !looks) {
            earlierSince.putIfAbsent(from, member.now());
            reportEarlierEpoch(from, vote);
        } else {
            earlierSince.remove(from);
        }
        if (verdict == Verdict.EXCLUDED) {
            counted.remove(from);
            if (isNews(from, verdict)) {
                member.effects().serverExcluded(from);
            }
        } else if (verdict == Verdict.COUNTS && looks && member.roster().isVoter(from)) {
            counted.add(from);
        }
    }

    /**
     * Whether a quorum has a leader of an earlier epoch. A healthy leader names the previous epoch
     * only until it has synchronized a quorum.
     */
    boolean seesLastingEarlierEpoch() {
        long since = member.now() - member.options().timing().syncMillis();
        Set<Long> lasting = new TreeSet<>(earlierSince.keySet());
        lasting.removeIf(voter -> earlierSince.get(voter) > since);
        return member.roster().quorums().containsQuorum(lasting);
    }

    private void reportEarlierEpoch(long from, Notification vote) {
        if (from == vote.leader()
                && seesLastingEarlierEpoch()
                && isNews(from, Verdict.EARLIER_EPOCH)) {
            member.effects()
                    .leaderRefused(
                            from,
                            "it is in epoch "
                                    + vote.peerEpoch()
                                    + ", and this server was in epoch "
                                    + member.history().currentEpoch());
        }
    }

    private boolean isNews(long server, Verdict verdict) {
        return reported.put(server, verdict) != verdict;
    }

    /** Whether this server and the voters whose votes count are a quorum. */
    boolean hasHeardQuorum() {
        Set<Long> withSelf = new TreeSet<>(counted);
        withSelf.add(member.options().sid());
        return member.roster().quorums().containsQuorum(withSelf);
    }

    /**
     * The elected leader lacks a committed transaction. This server tries again after a tick. If
     * that fails, too, it tells operators, and tries once in each initLimit.
     */
    void refuse(Election.Vote elected, String why) {
        HistoryEnd history = new HistoryEnd(elected.peerEpoch(), elected.zxid());
        Refusal before = refusals.get(elected.leader());
        boolean again = before != null && before.covers(history, true);
        int ticks = again ? member.options().timing().initLimit() : 1;
        refusals.put(elected.leader(), new Refusal(history, member.now() + member.ticks(ticks)));
        if (again && isNews(elected.leader(), Verdict.REFUSED)) {
            member.effects().leaderRefused(elected.leader(), why);
        }
    }

    /** This server is part of an established epoch. */
    void clear() {
        refusals.clear();
        earlierSince.clear();
        reported.clear();
    }
}
