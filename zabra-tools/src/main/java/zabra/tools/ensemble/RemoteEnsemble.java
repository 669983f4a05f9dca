package zabra.tools.ensemble;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Operations;
import zabra.admin.reports.LeaderMove;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.protocol.ErrorCode;
import zabra.protocol.Zxid;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.FoundMembers;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Members;
import zabra.tools.connect.Purpose;
import zabra.tools.connect.ServerProbe;

/** Reads and changes the members of an ensemble over the network. Not thread-safe. */
public final class RemoteEnsemble implements EnsembleAdmin, AutoCloseable {

    /** A version that the znode never has. */
    private static final int NO_VERSION = Integer.MAX_VALUE;

    private final AdminClient servers;

    /** Whether a change was sent that removes the local server. */
    private boolean removesLocal;

    public RemoteEnsemble(Endpoints endpoints) {
        servers = new AdminClient(endpoints, Purpose.MEMBERS);
    }

    private ZabraClient client() throws IOException, InterruptedException {
        try {
            if (removesLocal) {
                leaveLocalIfIdle();
            }
            return servers.session();
        } catch (ClientException e) {
            if (e.code() == ErrorCode.AUTHFAILED) {
                throw new IOException(
                        "The server refuses the credentials. They must begin with a scheme, as in"
                                + " digest:super:PASSWORD",
                        e);
            }
            throw e;
        }
    }

    private void leaveLocalIfIdle() throws InterruptedException {
        try {
            servers.session().sync("/").await();
        } catch (ClientException e) {
            servers.leaveLocal();
        }
    }

    private Membership membership() throws IOException, InterruptedException {
        try {
            client().sync("/").await();
            return Members.read(client().get(Members.CONFIG).await())
                    .orElseThrow(RemoteEnsemble::standsAlone);
        } catch (ClientException e) {
            String problem =
                    switch (e.code()) {
                        case NOAUTH, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH, SYSTEMERROR ->
                                "The members cannot be read: ";
                        default -> "No server serves clients: ";
                    };
            throw new IOException(problem + whyIdle().orElse(message(e)), e);
        }
    }

    private static IOException standsAlone() {
        return new IOException(
                "The server stands alone: it is no member of an ensemble. With"
                    + " standaloneEnabled=false and a server line it is an ensemble of one, which"
                    + " can grow");
    }

    private String message(ClientException e) {
        return servers.endpoints().local().isEmpty()
                ? e.getMessage()
                : LocalTarget.withoutAddress(e.getMessage());
    }

    /** A server without a quorum knows the cause, which a client can only guess. */
    private Optional<String> whyIdle() {
        return MemberStatus.whyIdle(servers.search().servers());
    }

    /**
     * The status for a user who changes nothing. It needs no quorum if a server tells its members.
     */
    public EnsembleStatus look() throws IOException, InterruptedException {
        FoundMembers found = servers.search();
        if (found.isStandalone() && !servers.looksInSession()) {
            throw standsAlone();
        }
        if (found.members().isPresent()
                && servers.endpoints().local().isEmpty()
                && servers.endpoints().connector().hasLogin()
                && servers.hasQuorum()) {
            // The session reports a wrong login.
            return status(membership(), found);
        }
        return found.members().isPresent()
                ? status(found.members().get(), found)
                : readStatus(Optional.empty());
    }

    @Override
    public EnsembleStatus readStatus(Optional<Member> newcomer)
            throws IOException, InterruptedException {
        Membership membership = membership();
        return status(membership, servers.search(Optional.of(membership), newcomer));
    }

    private static EnsembleStatus status(Membership membership, FoundMembers found) {
        Optional<MemberStatus> leader =
                found.servers().stream()
                        .filter(MemberStatus::leads)
                        .min(
                                Comparator.comparing(
                                        one -> !membership.members().containsKey(one.sid())));
        Optional<ServerProbe> ofLeader = leader.flatMap(found::probe);
        List<MemberStatus> all =
                found.servers().stream()
                        .filter(one -> one.sid() >= 0)
                        .map(one ->
                                found.probe(one)
                                                .filter(probe ->
                                                        isStranger(
                                                                one, probe, membership, ofLeader))
                                                .isPresent()
                                        ? one.as(Mode.ELSEWHERE)
                                        : one)
                        .toList();
        long nonMembers =
                all.stream()
                        .filter(server -> !membership.members().containsKey(server.sid()))
                        .filter(MemberStatus::acknowledges)
                        .count();
        long withoutVote =
                ofLeader.map(probe -> probe.number("synced_non_voting_followers").orElse(0))
                        .orElse(0L);
        return new EnsembleStatus(
                membership,
                all,
                leader.map(MemberStatus::zxid).orElse(-1L),
                Math.max(0, withoutVote - nonMembers));
    }

    /** Whether a server that is no member serves in another ensemble. */
    private static boolean isStranger(
            MemberStatus server,
            ServerProbe probe,
            Membership membership,
            Optional<ServerProbe> leader) {
        return server.serves()
                && !membership.members().containsKey(server.sid())
                && !probe.membership()
                        .map(membership::hasSameMembers)
                        .orElseGet(() -> leader.filter(known -> keepsUp(probe, known)).isPresent());
    }

    /**
     * Whether a server's zxid lies between two of the leader. That shows where a server belongs
     * that tells its members only after a login, which the local user may lack.
     */
    private static boolean keepsUp(ServerProbe server, ServerProbe leader) {
        long zxid = server.zxid().orElse(0);
        return Zxid.counter(zxid) > 0
                && zxid >= leader.status().zxid()
                && zxid <= leader.zxid().orElse(0);
    }

    /**
     * Sends a request with a version that the znode does not have. It is always refused, and the
     * reason tells whether this user may write: the servers look at that first.
     */
    @Override
    public void checkAllowed() throws RefusedException, IOException, InterruptedException {
        try {
            client().set(Members.CONFIG, new byte[0], NO_VERSION).await();
        } catch (ClientException e) {
            if (e.code() != ErrorCode.BADVERSION) {
                throw new RefusedException(e);
            }
        }
    }

    @Override
    public void change(MembershipChange change)
            throws RefusedException, IOException, InterruptedException {
        long version = change.present().version();
        removesLocal |= servers.isLocal(change.leaving());
        try {
            client().reconfigure(null, null, change.request().members(), version).await();

        } catch (ClientException e) {
            throw new RefusedException(e);
        }
    }

    @Override
    public boolean isReachable(MembershipChange change) throws IOException, InterruptedException {
        try {
            client().reconfigure(
                            null, null, change.request().members(), MembershipRequest.PROBE_VERSION)
                    .await();
            return true;
        } catch (ClientException e) {
            // The change itself gets any other error, too, and explains it.
            return e.code() != ErrorCode.NEWCONFIGNOQUORUM
                    && e.code() != ErrorCode.CONNECTIONLOSS
                    && !e.isUncertain();
        }
    }

    /** Asks one server to move the leader. Any member passes the request on to the leader. */
    public LeaderMove moveLeader(long sid, boolean dryRun)
            throws IOException, InterruptedException {
        if (servers.looksInSession()) {
            requireService();
        }
        try {
            return servers.callAnywhere(
                    (dryRun ? Operations.CHECK_LEADER : Operations.MOVE_LEADER).with(sid));
        } catch (AdminException e) {
            throw new IOException(
                    e.kind() == AdminException.Kind.NO_ANSWER && !dryRun
                            ? "The server has not answered ("
                                    + e.getMessage()
                                    + "). The leader may have moved. zabra ensemble shows who leads"
                            : "The server has not taken the request: " + e.getMessage(),
                    e.kind() == AdminException.Kind.NO_QUORUM ? e : e.getCause());
        }
    }

    /** A request that has reached no server must not look like a move with an unknown result. */
    private void requireService() throws IOException, InterruptedException {
        try {
            client().sync("/").await();
        } catch (ClientException e) {
            if (e.code() != ErrorCode.NOAUTH) {
                throw new IOException(
                        "No server has taken the request: " + whyIdle().orElse(message(e)), e);
            }
        }
    }

    @Override
    public boolean usesTls() {
        return servers.endpoints().connector().usesTls();
    }

    @Override
    public void close() {
        servers.close();
    }
}
