package zabra.tools.ensemble;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.peer.port.AdminRequests;
import zabra.protocol.ErrorCode;
import zabra.protocol.Zxid;
import zabra.server.load.LeaderMove;
import zabra.server.reports.EnsembleStatus;
import zabra.server.reports.MemberStatus;
import zabra.server.reports.MemberStatus.Mode;
import zabra.server.reports.Survey;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Members;
import zabra.tools.connect.ServerAddress;
import zabra.tools.connect.ServerProbe;

/** Reads and changes the members of an ensemble over the network. Not thread-safe. */
public final class RemoteEnsemble implements EnsembleAdmin, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A version that the znode never has. */
    private static final int NO_VERSION = Integer.MAX_VALUE;

    private final Endpoints endpoints;
    private final Connector connector;

    /** The client addresses that the user gave, and those of the members. */
    private final Set<InetSocketAddress> addresses;

    /** Which member answers at an address. */
    private final Map<InetSocketAddress, Long> numbers = new HashMap<>();

    /** The members, with the hosts that any server has named for wildcards; null at first. */
    private Membership located;

    private ZabraClient client;

    /** Whether a change was sent that removes the local server. */
    private boolean removesLocal;

    public RemoteEnsemble(Endpoints endpoints) {
        this.endpoints = endpoints;
        connector = endpoints.connector();
        addresses = new LinkedHashSet<>(endpoints.given());
    }

    private ZabraClient client() throws IOException, InterruptedException {
        if (client == null || client.state() != SessionState.CONNECTED) {
            close();
            client = localClient();
        }
        if (client == null) {
            ConnectString everybody = new ConnectString(List.copyOf(addresses), "");
            client = connector.client(everybody, TIMEOUT).connect();
            for (Credential credential : endpoints.credentials()) {
                authenticate(credential);
            }
        }
        return client;
    }

    /** Null without a local server, or if a change has taken it out of service. */
    private ZabraClient localClient() throws InterruptedException {
        if (endpoints.local().isEmpty()) {
            return null;
        }
        ZabraClient local =
                endpoints.local().get().connector().client(LocalTarget.ADDRESS, TIMEOUT).connect();
        try {
            if (removesLocal) {
                local.sync("/").await();
            }
            return local;
        } catch (ClientException e) {
            local.close();
            return null;
        }
    }

    private void authenticate(Credential credential) throws IOException, InterruptedException {
        try {
            credential.addTo(client).await();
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

    private Membership membership() throws IOException, InterruptedException {
        try {
            client().sync("/").await();
            return Members.read(client().get(Members.CONFIG).await())
                    .orElseThrow(() ->
                            new IOException(
                                    "The server stands alone: it is no member of an ensemble. With"
                                            + " standaloneEnabled=false and a server line it is an"
                                            + " ensemble of one, which can grow"));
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

    private String message(ClientException e) {
        return endpoints.local().isEmpty()
                ? e.getMessage()
                : LocalTarget.withoutAddress(e.getMessage());
    }

    /** A server without a quorum knows the cause, which a client can only guess. */
    private Optional<String> whyIdle() {
        return Survey.askAll(
                        addresses, at -> ServerProbe.forStatus(ServerAddress.of(at), connector))
                .stream()
                .flatMap(probe -> probe.status().whyIdle().stream())
                .findFirst();
    }

    @Override
    public EnsembleStatus readStatus(Optional<Member> newcomer)
            throws IOException, InterruptedException {
        Membership membership = membership();
        Membership before = located == null ? membership : membership.withHostsOf(located, -1);
        located = before;
        List<ServerProbe> all = askAll(before, newcomer);
        for (ServerProbe one : all) {
            one.membership()
                    .filter(membership::hasSameMembers)
                    .ifPresent(theirs -> located = located.withHostsOf(theirs, -1));
        }
        return status(membership, located.equals(before) ? all : askAll(located, newcomer));
    }

    private List<ServerProbe> askAll(Membership membership, Optional<Member> newcomer) {
        Map<InetSocketAddress, OptionalLong> targets = new LinkedHashMap<>();
        Members.addresses(membership, endpoints)
                .forEach((sid, address) -> targets.put(address, OptionalLong.of(sid)));
        addresses.addAll(targets.keySet());
        newcomer.ifPresent(server ->
                targets.putIfAbsent(
                        Members.address(server, endpoints), OptionalLong.of(server.sid())));
        endpoints.given().forEach(address -> targets.putIfAbsent(address, OptionalLong.empty()));
        // A server that was removed has to say again which members it knows.
        numbers.values().retainAll(membership.members().keySet());
        return Survey.askAll(
                targets.keySet(), at -> probe(new ServerAddress(targets.get(at), at, false)));
    }

    private ServerProbe probe(ServerAddress target) {
        return numbers.containsKey(target.address())
                ? ServerProbe.withoutSession(target, connector.sockets())
                : ServerProbe.of(target, connector);
    }

    private EnsembleStatus status(Membership membership, List<ServerProbe> all) {
        Optional<ServerProbe> leader = all.stream().filter(one -> one.status().leads()).findFirst();
        SortedMap<Long, MemberStatus> servers = new TreeMap<>();
        for (ServerProbe one : all) {
            OptionalLong number = number(one);
            number.ifPresent(sid -> put(servers, server(sid, one, membership, leader)));
            if (one.target().sid().isPresent() && !one.target().sid().equals(number)) {
                String address = ServerAddress.text(one.target().address());
                String why = "server " + number.getAsLong() + " answers there";
                put(servers, MemberStatus.of(one.id().getAsLong(), address, Mode.SILENT, why));
            }
        }
        for (Member member : located.members().values()) {
            if (ServerAddress.isUnknown(member, located, usesTls())) {
                String why = "the line server." + member.sid() + "=" + member + " names no host";
                servers.putIfAbsent(
                        member.sid(), MemberStatus.of(member.sid(), "?", Mode.UNKNOWN, why));
            }
        }
        long nonMembers =
                servers.values().stream()
                        .filter(server -> !membership.members().containsKey(server.sid()))
                        .filter(MemberStatus::acknowledges)
                        .count();
        long withoutVote =
                leader.map(probe -> probe.number("synced_non_voting_followers"))
                        .orElse(OptionalLong.empty())
                        .orElse(0);
        long unseen = Math.max(0, withoutVote - nonMembers);
        return new EnsembleStatus(
                membership, List.copyOf(servers.values()), firstZxid(leader), unseen);
    }

    private OptionalLong number(ServerProbe one) {
        Long known = numbers.get(one.target().address());
        if (known != null) {
            return OptionalLong.of(known);
        }
        return one.isOtherServer() ? one.sid() : one.id();
    }

    /** A server may be reached in two ways, and only one of them may work from here. */
    private static void put(SortedMap<Long, MemberStatus> servers, MemberStatus server) {
        MemberStatus other = servers.get(server.sid());
        if (other == null || other.mode() == Mode.SILENT) {
            servers.put(server.sid(), server);
        }
    }

    private MemberStatus server(
            long sid, ServerProbe probe, Membership membership, Optional<ServerProbe> leader) {
        if (!probe.serves()) {
            return probe.status(sid, -1);
        }
        if (membership.members().containsKey(sid)) {
            numbers.put(probe.target().address(), sid);
        } else if (!probe.membership()
                .map(membership::hasSameMembers)
                .orElseGet(() -> leader.filter(known -> keepsUp(probe, known)).isPresent())) {
            return probe.status(sid, -1).as(Mode.ELSEWHERE);
        }
        long zxid = probe.status().mode() == Mode.ELSEWHERE ? -1 : probe.firstZxid().orElse(-1);
        // The server may have answered before the leader did.
        boolean askAgain = zxid >= 0 && zxid < firstZxid(leader);
        return probe.status(sid, askAgain ? probe.zxid().orElse(zxid) : zxid);
    }

    private static long firstZxid(Optional<ServerProbe> leader) {
        return leader.map(probe -> probe.status().zxid()).orElse(-1L);
    }

    /**
     * Whether a server's zxid lies between two of the leader. That shows where a server belongs
     * that tells its members only after a login, which the local user may lack.
     */
    private static boolean keepsUp(ServerProbe server, ServerProbe leader) {
        long zxid = server.zxid().orElse(0);
        return Zxid.counter(zxid) > 0
                && zxid >= leader.firstZxid().orElse(Long.MAX_VALUE)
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
        removesLocal |=
                endpoints.local().isPresent()
                        && change.leaving() >= 0
                        && Members.lastByte(change.leaving())
                                == Members.creator(client().sessionId());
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
        String path =
                AdminRequests.PATH
                        + "/"
                        + (dryRun ? LeaderMove.CHECK : LeaderMove.MOVE)
                        + "/"
                        + sid;
        requireService();
        try {
            String json = new String(client().get(path).await().data(), StandardCharsets.UTF_8);
            return JsonRecords.read(LeaderMove.class, JsonReader.read(json));
        } catch (ClientException e) {
            String problem =
                    switch (e.code()) {
                        case NOAUTH ->
                                "Only an administrator may move the leader. Log in with"
                                        + " --auth-file, SASL or TLS, or give the zoo.cfg of any"
                                        + " member, as its user on its machine. See"
                                        + " docs/load.md#administrators";
                        case NONODE ->
                                "The server that was asked is ZooKeeper or an older Zabra, which"
                                        + " cannot move the leader. Update it, or ask another one";
                        default ->
                                "The connection ended before the server answered ("
                                        + message(e)
                                        + "). The leader may have moved. zabra ensemble shows who"
                                        + " leads";
                    };
            throw new IOException(problem, e);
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
        return connector.usesTls();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
