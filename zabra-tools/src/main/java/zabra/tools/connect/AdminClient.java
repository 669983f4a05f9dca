package zabra.tools.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operation;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Route;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonReader;
import zabra.peer.port.AdminRequests;
import zabra.protocol.Printable;

/**
 * How commands ask and command servers. It finds the members, and chooses the route to each: the
 * local server, a session with the member, or a session with another member. Only {@link #call} is
 * thread-safe.
 */
public final class AdminClient implements ReportSource, AutoCloseable {

    /** The address of the local server in reports. */
    static final String LOCAL = "local";

    private final Endpoints endpoints;
    private final Purpose purpose;
    private final SessionPool sessions;
    private final Set<InetSocketAddress> addresses = new LinkedHashSet<>();

    /** The route on which each member has last answered. */
    private final Map<Long, Route> working = new ConcurrentHashMap<>();

    private final Route direct = this::callDirectly;
    private final Route throughMember = this::callThroughMember;
    private Optional<LocalRoute> local;

    /** Null before the first search. */
    private FoundMembers found;

    /** The session for requests that any server can answer; null before its first use. */
    private ServerSession anywhere;

    public AdminClient(Endpoints endpoints, Purpose purpose) {
        this.endpoints = endpoints;
        this.purpose = purpose;
        sessions = new SessionPool(endpoints, purpose.connectMillis);
        local = endpoints.local().map(target -> new LocalRoute(target, purpose.connectMillis));
        endpoints.given().forEach(each -> addresses.add(each.address()));
    }

    /** Runs an operation that only looks, in a session that the caller has opened. */
    public static <R extends Record> R look(ZabraClient client, Call<R> call)
            throws IOException, InterruptedException {
        return call.read(readPath(client, call.path()));
    }

    static Object readPath(ZabraClient client, String path)
            throws IOException, InterruptedException {
        Znode znode = client.get(AdminRequests.PATH + path).await();
        // On ZooKeeper and in a chroot, any client can create a znode with that path.
        if (znode.stat().czxid() != 0 || znode.data() == null) {
            throw new AdminException(
                    Kind.NOT_FOUND, "it has an ordinary znode in place of the report");
        }
        return JsonReader.read(new String(znode.data(), StandardCharsets.UTF_8));
    }

    /** Looks for the members again. It needs no quorum. */
    public FoundMembers search() {
        return search(Optional.empty(), Optional.empty());
    }

    /**
     * The same, for a caller that has read the members itself.
     *
     * @param newcomer a server that is no member yet, and is asked, too
     */
    public FoundMembers search(Optional<Membership> committed, Optional<Member> newcomer) {
        found = new MemberSearch(endpoints, purpose, local, sessions, committed).run(newcomer);
        if (purpose == Purpose.STATUS && found.isInDoubt()) {
            // A frozen local server would delay the search once more.
            boolean allRun = found.servers().stream().allMatch(MemberStatus::hasAnswered);
            found =
                    new MemberSearch(
                                    endpoints,
                                    Purpose.STATUS_AGAIN,
                                    local.filter(route -> allRun || route.hasAnswered()),
                                    sessions,
                                    committed)
                            .run(newcomer);
        }
        for (long sid : found.members().map(all -> all.members().keySet()).orElse(Set.of())) {
            found.server(sid)
                    .filter(MemberStatus::serves)
                    .flatMap(_ -> addressOf(sid))
                    .ifPresent(addresses::add);
        }
        return found;
    }

    /** The next operation begins with a new search. */
    public void forgetMembers() {
        found = null;
    }

    @Override
    public List<Long> members() throws IOException {
        if (found == null || !found.knowsServers()) {
            searchForOperations();
        }
        if (found.isStandalone()) {
            return List.of(FoundMembers.STANDALONE_ID);
        }
        // A server that was removed, or is not added yet, has clients, too.
        Set<Long> ids = new TreeSet<>(found.members().orElseThrow().members().keySet());
        found.servers().stream()
                .filter(one -> one.sid() >= 0 && (one.serves() || isLocal(one.sid())))
                .forEach(one -> ids.add(one.sid()));
        return List.copyOf(ids);
    }

    /** Whether the last search has found a server that serves. If not, reports may be old. */
    public boolean hasQuorum() {
        return found == null
                || found.isStandalone()
                || found.servers().stream().anyMatch(MemberStatus::serves)
                || found.servers().stream().noneMatch(MemberStatus::hasAnswered);
    }

    /** A session that is open still gets answers when a flood has used up the connections. */
    private void searchForOperations() throws IOException {
        if (local.isEmpty() || !looksInSession()) {
            if (search().knowsServers()) {
                return;
            }
            if (sessions.accepted().isEmpty()
                    && found.servers().stream().noneMatch(MemberStatus::serves)) {
                throw new IOException(
                        found.servers().stream()
                                .map(one ->
                                        one.address()
                                                + " "
                                                + (one.hasAnswered()
                                                        ? one.mode().text()
                                                        : one.absence()))
                                .collect(
                                        Collectors.joining(
                                                "; ",
                                                "no server answers, or there is no quorum (see"
                                                        + " zabra status): ",
                                                "")));
            }
        }
        Optional<Membership> members = readMembers();
        if (members.isPresent()) {
            search(members, Optional.empty());
        } else {
            found =
                    new FoundMembers(
                            members,
                            List.of(MemberStatus.of(-1, "", MemberStatus.Mode.ELSEWHERE, "")),
                            List.of());
        }
    }

    private Optional<Membership> readMembers() throws IOException {
        try {
            return anywhere()
                    .run(
                            Call.LOOK_MILLIS,
                            client -> Members.read(client.get(Members.CONFIG).await()));
        } catch (AdminException e) {
            throw e.kind() == Kind.NO_LOGIN
                    ? e
                    : new IOException("the members cannot be read: " + e.getMessage(), e);
        }
    }

    /** False for the user of a local server. Fails if that server does not answer. */
    public boolean looksInSession() throws AdminException {
        if (local.isPresent()) {
            local.get().greet();
        }
        return local.isEmpty();
    }

    @Override
    public String address(long sid) {
        return isLocal(sid)
                ? LOCAL
                : found.server(sid)
                        .map(MemberStatus::address)
                        .filter(text -> !text.equals(MemberStatus.NO_ADDRESS))
                        .orElse("");
    }

    /** Whether calls to other members have needed the session with this one. */
    public boolean relaysThrough(long sid) {
        return working.containsValue(throughMember)
                && sessions.accepted().filter(each -> each.isWith(sid)).isPresent();
    }

    /** Whether this is the id of the local server, as far as that server has answered. */
    public boolean isLocal(long sid) {
        return local.filter(route -> route.isOwn(sid)).isPresent();
    }

    /**
     * Names the members that have answered, but not at their client addresses, and a lost quorum.
     */
    public List<String> warnings() {
        List<String> lines = new ArrayList<>();
        for (MemberStatus one : found == null ? List.<MemberStatus>of() : found.servers()) {
            if (one.hasAnswered() && !one.isReachable()) {
                lines.add(Printable.line("server " + one.name() + " " + one.absence()));
            }
        }
        if (!hasQuorum()) {
            lines.add(
                    "no server that answers has a quorum, so this may lack the last changes. See"
                            + " zabra status");
        }
        return lines;
    }

    /** Call {@link #members} first. A change that may have run is not sent again. */
    @Override
    public <R extends Record> R call(long sid, Call<R> call) throws AdminException {
        MemberStatus server = found.server(sid).orElseThrow();
        if (server.mode() == MemberStatus.Mode.SEARCHING
                && hasQuorum()
                && call.operation().has(Operation.Trait.SHOWS_SHARED_STATE)) {
            throw new AdminException(
                    Kind.NO_QUORUM, "it has no leader, so the others have newer data");
        }
        AdminException first = null;
        for (Route route : routes(server, sid)) {
            try {
                R reply = route.call(sid, call);
                working.put(sid, route);
                return reply;
            } catch (AdminException e) {
                if (e.kind() == Kind.NOT_FOUND
                        || e.kind() == Kind.INVALID
                        || !(call.onlyLooks() || e.isRefusal())) {
                    throw e;
                }
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** At least one route, the best first. */
    private List<Route> routes(MemberStatus server, long sid) throws AdminException {
        boolean hasSession = sessions.openWith(sid).isPresent();
        if (!server.hasAnswered() && !hasSession && !isLocal(sid)) {
            throw AdminException.noAnswer("it " + server.absence());
        }
        if (server.mode() == MemberStatus.Mode.ELSEWHERE
                && !found.isStandalone()
                && !isLocal(sid)) {
            throw AdminException.noAnswer("a standalone server answers at " + server.address());
        }
        if (server.isZooKeeper() && !isLocal(sid)) {
            throw new AdminException(
                    Kind.UNSUPPORTED,
                    "it runs " + server.version() + ", and only Zabra can do this");
        }
        Set<Route> routes = new LinkedHashSet<>();
        Optional.ofNullable(working.get(sid)).ifPresent(routes::add);
        local.filter(LocalRoute::hasAnswered).ifPresent(routes::add);
        if (endpoints.mayLogIn()
                && (hasSession
                        || (server.isReachable()
                                && server.mode() != MemberStatus.Mode.SEARCHING))) {
            routes.add(direct);
        }
        if (routes.isEmpty() || sessions.accepted().filter(each -> !each.isWith(sid)).isPresent()) {
            routes.add(throughMember);
        }
        return List.copyOf(routes);
    }

    private Optional<InetSocketAddress> addressOf(long sid) {
        return found.server(sid).flatMap(found::probe).map(probe -> probe.target().address());
    }

    private <R extends Record> R callDirectly(long sid, Call<R> call) throws AdminException {
        ServerSession session =
                sessions.openWith(sid)
                        .or(() -> addressOf(sid).map(at -> sessions.at(List.of(at))))
                        .orElseThrow(() -> AdminException.noAnswer("the connection is lost"));
        session.open();
        // Behind a load balancer, the session may be with another member.
        return session.isWith(sid) ? sessions.call(session, call) : session.relay(sid, call);
    }

    private <R extends Record> R callThroughMember(long sid, Call<R> call) throws AdminException {
        if (!endpoints.mayLogIn()) {
            throw new AdminException(
                    Kind.NOT_ALLOWED,
                    "this command has no local access. Run it as the user of a running member, or"
                            + " add the login of an administrator");
        }
        return sessions.accepted()
                .or(() ->
                        found.probes().stream()
                                .filter(probe -> probe.status().serves() && probe.isZabra())
                                .findFirst()
                                .map(probe -> sessions.at(List.of(probe.target().address()))))
                .orElseThrow(() ->
                        new AdminException(
                                Kind.NO_QUORUM,
                                "there is no quorum, and a login needs one. Give the server's"
                                        + " zoo.cfg, as its user on its machine"))
                .relay(sid, call);
    }

    /** Runs an operation on the local server, or else on any server that opens a session. */
    public <R extends Record> R callAnywhere(Call<R> call) throws AdminException {
        return local.isPresent() ? local.get().call(call) : sessions.call(anywhere(), call);
    }

    /** A session for reading and writing znodes, with the server of {@link #callAnywhere}. */
    public ZabraClient session() throws InterruptedException {
        return anywhere().client();
    }

    private ServerSession anywhere() {
        if (local.isPresent()) {
            return local.get().session();
        }
        if (anywhere == null || !anywhere.isOpen()) {
            anywhere =
                    sessions.accepted()
                            .filter(_ -> purpose == Purpose.OPERATIONS)
                            .orElseGet(() -> sessions.at(List.copyOf(addresses)));
        }
        return anywhere;
    }

    /** Goes on without the local server, which a change of the members has taken out of service. */
    public void leaveLocal() {
        if (!addresses.isEmpty()) {
            local.ifPresent(LocalRoute::close);
            local = Optional.empty();
        }
    }

    public Endpoints endpoints() {
        return endpoints;
    }

    @Override
    public void close() {
        local.ifPresent(LocalRoute::close);
        sessions.close();
    }
}
