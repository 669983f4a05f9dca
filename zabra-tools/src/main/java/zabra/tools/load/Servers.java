package zabra.tools.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonReader;
import zabra.peer.port.AdminRequests;
import zabra.protocol.ErrorCode;
import zabra.server.reports.Answer;
import zabra.server.reports.ReportSource;
import zabra.server.reports.Survey;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Members;

/** Finds the members of an ensemble, and asks all of them at once. One thread. */
public final class Servers implements ReportSource, AutoCloseable {
    private static final int FIRST_ANSWER_SECONDS = 15;

    private final Endpoints endpoints;

    /** Null without a local server. */
    private final ServerSession local;

    private final Map<InetSocketAddress, ServerSession> sessions = new LinkedHashMap<>();

    /** Where each member is expected; null if that is not known. Empty for a standalone server. */
    private final SortedMap<Long, ServerSession> members = new TreeMap<>();

    public Servers(Endpoints endpoints) {
        this.endpoints = endpoints;
        local = endpoints.local().map(ServerSession::new).orElse(null);
        if (local != null) {
            sessions.put(LocalTarget.ADDRESS.servers().getFirst(), local);
        }
        endpoints.given().forEach(this::session);
    }

    private ServerSession session(InetSocketAddress address) {
        return sessions.computeIfAbsent(
                address,
                _ -> new ServerSession(address, endpoints.connector(), endpoints.credentials()));
    }

    /**
     * Reads the members from the server that answers first. Fails if none has a report for this
     * user.
     */
    @Override
    public List<Answer> askAll(String path) throws IOException, InterruptedException {
        findMembers();
        Map<ServerSession, Answer> bySession =
                Survey.askEach(sessions.values(), session -> ask(session, path));
        SortedMap<Long, Answer> bySid = new TreeMap<>();
        for (Answer answer : bySession.values()) {
            if (answer.sid() >= 0) {
                bySid.merge(
                        answer.sid(), answer, (first, second) -> first.isGood() ? first : second);
            }
        }
        members.forEach((sid, expected) ->
                bySid.computeIfAbsent(sid, _ -> missing(sid, expected, bySession)));
        if (bySid.values().stream().noneMatch(Answer::isGood)) {
            throw new IOException(
                    bySid.values().stream()
                            .map(Answer::problem)
                            .distinct()
                            .collect(Collectors.joining("; ")));
        }
        return List.copyOf(bySid.values());
    }

    @Override
    public boolean delete(Answer server, String path) throws InterruptedException {
        return finds(client(server).delete(AdminRequests.PATH + path, ZabraClient.ANY_VERSION));
    }

    @Override
    public boolean awaitDeleted(Answer server, String path) throws InterruptedException {
        ZabraClient client = client(server);
        // The sync follows the end of a session through the leader.
        client.sync(AdminRequests.PATH).await();
        return !finds(client.get(AdminRequests.PATH + path));
    }

    private static boolean finds(Reply<?> reply) throws InterruptedException {
        try {
            reply.await();
            return true;
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NONODE) {
                return false;
            }
            throw e;
        }
    }

    /** The client of a server that has answered. */
    ZabraClient client(Answer server) {
        return sessionOf(server).client().join();
    }

    private ServerSession sessionOf(Answer server) {
        return sessions.values().stream()
                .filter(each -> each.address().equals(server.address()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Without a client port in its server line, the member may be at any address that has failed.
     */
    private static Answer missing(
            long sid, ServerSession expected, Map<ServerSession, Answer> all) {
        if (expected != null && all.get(expected).sid() < 0) {
            return new Answer(sid, expected.address(), null, all.get(expected).problem());
        }
        String failures =
                all.values().stream()
                        .filter(each -> each.sid() < 0)
                        .map(Answer::problem)
                        .collect(Collectors.joining("; "));
        return new Answer(
                sid,
                "",
                null,
                failures.isEmpty()
                        ? "its client address is not known; add it to --server"
                        : failures);
    }

    @Override
    public Answer ask(Answer server, String path) {
        return ask(sessionOf(server), path);
    }

    private Answer ask(ServerSession session, String path) {
        Object report = null;
        String problem = "";
        try {
            CompletableFuture<Znode> reply = session.get(AdminRequests.PATH + path);
            Znode znode = reply.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
            report = JsonReader.read(ServerSession.text(znode));
        } catch (CompletionException e) {
            problem = explain(e.getCause());
        } catch (IOException e) {
            problem = e.getMessage();
        }
        long sid =
                members.keySet().stream()
                        .filter(each -> Members.lastByte(each) == session.sid())
                        .findFirst()
                        .orElse(session.sid());
        return new Answer(sid, session.address(), report, problem);
    }

    private void findMembers() throws IOException, InterruptedException {
        CompletableFuture<Znode> first = new CompletableFuture<>();
        CompletableFuture<?>[] all =
                sessions.values().stream()
                        .filter(session -> local == null || session == local)
                        .map(session -> session.get(Members.CONFIG).thenAccept(first::complete))
                        .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.anyOf(first, CompletableFuture.allOf(all))
                    .orTimeout(FIRST_ANSWER_SECONDS, TimeUnit.SECONDS)
                    .get();
            members.clear();
            Members.read(first.join()).ifPresent(this::add);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClientException refusal
                    && Connector.isLoginFailure(refusal)) {
                throw new IOException(explain(refusal), refusal);
            }
            throw new IOException(
                    "no server answers, or there is no quorum (zabra ensemble shows each server): "
                            + explain(e.getCause()),
                    e);
        }
    }

    private void add(Membership membership) {
        Map<Long, InetSocketAddress> addresses = Members.addresses(membership, endpoints);
        for (long sid : membership.members().keySet()) {
            if (local != null && Members.lastByte(sid) == local.sid()) {
                members.put(sid, local);
            } else {
                members.put(sid, addresses.containsKey(sid) ? session(addresses.get(sid)) : null);
            }
        }
    }

    private String explain(Throwable failure) {
        return switch (failure) {
            case ClientException e
                    when local != null
                            && (e.code() == ErrorCode.NOAUTH
                                    || e.code() == ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH) ->
                    "local access ends at this server. Run the command on that machine, too, or add"
                            + " the login of an administrator";
            case ClientException e when e.code() == ErrorCode.NOAUTH ->
                    "only an administrator may do this. Log in with --auth-file, SASL or TLS as the"
                            + " super user or as an identity in load.administrators. Or give the"
                            + " server's zoo.cfg, as its user on its machine. See docs/load.md";
            case ClientException e when e.code() == ErrorCode.NONODE ->
                    "the server is ZooKeeper or an older Zabra, which has no such report";
            case TimeoutException _ -> "timed out";
            default -> Objects.toString(failure.getMessage(), failure.toString());
        };
    }

    @Override
    public void close() {
        sessions.values().forEach(ServerSession::close);
    }
}
