package zabra.tools.ensemble;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Counters;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.ErrorCode;

/** An ensemble whose servers do what a test says, one look after the other. */
final class FakeEnsemble implements EnsembleAdmin {
    private static final String LINE = "server.%1$d=zk%1$d:2888:3888:%2$s;0.0.0.0:2181\n";
    private static final long LEADER_ZXID = 0x1_1000_0000L;

    /** What is seen next; the last one stays. */
    private final Deque<Optional<EnsembleStatus>> looks = new ArrayDeque<>();

    /** Why the next changes are refused. */
    private final Deque<RefusedException> refusals = new ArrayDeque<>();

    final List<MembershipChange> changes = new ArrayList<>();
    boolean tls;
    RefusedException notAllowed;
    boolean reachable = true;

    /** Voters 1, 2, … and the observers. */
    static Membership members(int voters, long... observers) {
        StringBuilder text = new StringBuilder();
        for (int sid = 1; sid <= voters; sid++) {
            text.append(LINE.formatted(sid, "participant"));
        }
        for (long sid : observers) {
            text.append(LINE.formatted(sid, "observer"));
        }
        return Membership.parse(text + "version=100000000");
    }

    /** All members serve as they should, and the first voter leads. */
    static EnsembleStatus healthy(Membership membership) {
        SortedMap<Long, MemberStatus> servers = new TreeMap<>();
        for (Member member : membership.members().values()) {
            Mode mode =
                    !member.isParticipant()
                            ? Mode.OBSERVING
                            : member.sid() == membership.voters().first()
                                    ? Mode.LEADING
                                    : Mode.FOLLOWING;
            servers.put(member.sid(), server(member.sid(), mode, 0));
        }
        return new EnsembleStatus(membership, List.copyOf(servers.values()), LEADER_ZXID, 0);
    }

    static MemberStatus server(long sid, Mode mode, long behind) {
        String connectError = mode == Mode.SILENT ? "connection refused" : "";
        return new MemberStatus(
                sid,
                "zk" + sid + ":2181",
                mode,
                "",
                LEADER_ZXID - behind,
                Counters.UNKNOWN,
                "Zabra 1a2b3c4",
                connectError,
                Obstacle.NONE,
                Optional.empty());
    }

    static EnsembleStatus with(EnsembleStatus status, MemberStatus server) {
        SortedMap<Long, MemberStatus> servers = new TreeMap<>();
        status.servers().forEach(each -> servers.put(each.sid(), each));
        servers.put(server.sid(), server);
        return new EnsembleStatus(
                status.membership(), List.copyOf(servers.values()), LEADER_ZXID, 0);
    }

    FakeEnsemble sees(EnsembleStatus status) {
        looks.add(Optional.of(status));
        return this;
    }

    /** There is no leader. */
    FakeEnsemble seesNobody() {
        looks.add(Optional.empty());
        return this;
    }

    FakeEnsemble refuses(ErrorCode code) {
        refusals.add(new RefusedException(code, code.toString()));
        return this;
    }

    @Override
    public EnsembleStatus readStatus(Optional<Member> newcomer) throws IOException {
        Optional<EnsembleStatus> next = looks.size() > 1 ? looks.remove() : looks.element();
        return next.orElseThrow(() -> new IOException("No server serves clients"));
    }

    @Override
    public void checkAllowed() throws RefusedException {
        if (notAllowed != null) {
            throw notAllowed;
        }
    }

    @Override
    public void change(MembershipChange change) throws RefusedException {
        changes.add(change);
        if (!refusals.isEmpty()) {
            throw refusals.remove();
        }
    }

    @Override
    public boolean isReachable(MembershipChange change) {
        return reachable;
    }

    @Override
    public boolean usesTls() {
        return tls;
    }
}
