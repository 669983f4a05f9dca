package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.wire.Handshake;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.Zxid;

/** A blocked port, a busy link and the migration of a quiet ensemble cost no client its session. */
final class KeptSessionsTest {
    private static final int LONG_MILLIS = 120_000;
    private static final int SHORT_MILLIS = 12_000;
    private static final int EPHEMERAL = 1;
    private static final Request LOGIN =
            Request.auth("digest", "app:secret".getBytes(StandardCharsets.UTF_8));

    @TempDir Path directory;

    private RelayedNetwork network;

    /** Three voters, and server 4 as an observer. */
    private Ensemble startWithObserver(ServerOptions options) throws IOException {
        network = new RelayedNetwork(4);
        return Ensemble.begin(
                Ensemble.prepare(
                        directory,
                        Ensemble.all(ZABRA, 4),
                        id -> id == 4 ? options.with("peerType", "observer") : options,
                        List.of(),
                        network));
    }

    private static String lead(Member asked, Member wanted) throws IOException {
        Process command = asked.askToLead(wanted, "digest:" + ServerOptions.SUPER_AUTH);
        return new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static Request exists(String path) {
        return Request.read(OpCode.EXISTS, path, false);
    }

    @Test
    void theLeaderStaysWhileAMemberCannotReachItsSuccessor() throws Exception {
        List<RawClient> clients = new ArrayList<>();
        // A busy machine must not cause an election.
        ServerOptions options =
                Ensemble.quick().with("tickTime", "5000").with("failover.timeoutMs", "15000");
        try (Ensemble ensemble = startWithObserver(options)) {
            Member leader = ensemble.leader();
            Member wanted = ensemble.followers().getFirst();
            for (Member member : ensemble.members()) {
                clients.add(RawClient.connect(member.port(), LONG_MILLIS));
            }
            clients.getFirst().succeed(Request.create("/a", null, 0));

            for (int blocked : List.of(leader.id(), 4)) {
                network.cutQuorumPort(blocked, wanted.id());
                String output = lead(leader, wanted);
                write(clients);
                assertThat(output)
                        .contains(
                                "The leader stays, because server %d cannot connect to the quorum port of server %d (zabra-%2$d:"
                                        .formatted(blocked, wanted.id()));
                assertThat(ensemble.leader()).isEqualTo(leader);
                network.heal();
            }

            assertThat(lead(ensemble.member(4), wanted))
                    .contains("Server " + wanted.id() + " leads.");
            write(clients);
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    /** A raw client does not reconnect, so this fails if a server has closed a connection. */
    private static void write(List<RawClient> clients) throws IOException {
        for (RawClient client : clients) {
            client.succeed(Request.setData("/a", new byte[1], -1));
        }
    }

    @Test
    void aClientThatMustLogInWaitsForTheLinkOfItsServer() throws Exception {
        // The observer gives up a silent link after ten ticks, and then extends no session. So ten
        // ticks must last longer than the cut.
        ServerOptions options =
                Ensemble.quick()
                        .with("tickTime", "3000")
                        .with("syncLimit", "120")
                        .with("failover.timeoutMs", "4000")
                        .withProperty("zookeeper.enforce.auth.enabled", "true")
                        .withProperty("zookeeper.enforce.auth.schemes", "digest");
        try (Ensemble ensemble = startWithObserver(options);
                RawClient first =
                        logIn(RawClient.connect(ensemble.member(4).port(), SHORT_MILLIS))) {
            Member leader = ensemble.leader();
            first.succeed(Request.create("/lock", null, EPHEMERAL));
            Handshake again = Handshake.reattach(first.session(), first.lastZxid(), SHORT_MILLIS);
            network.cutQuorumPort(4, leader.id());
            awaitExpiry(leader, 1_000);
            first.succeed(exists("/lock"));

            var returning = new FutureTask<>(() -> keepTrying(ensemble.member(4), again));
            Thread.ofVirtual().start(returning);
            awaitExpiry(leader, SHORT_MILLIS + 1_000);
            network.heal();

            try (RawClient second = returning.get()) {
                assertThat(second.session().isRefused()).as("the session has expired").isFalse();
                logIn(second).succeed(exists("/lock"));
            }
        }
    }

    private static RawClient logIn(RawClient client) throws IOException {
        client.enqueue(RequestHeader.AUTH_XID, LOGIN);
        client.flush();
        client.awaitReply(RequestHeader.AUTH_XID);
        return client;
    }

    /** Waits until a silent session with this timeout has expired. */
    private static void awaitExpiry(Member leader, int timeoutMillis) {
        // Tries again, because on a busy machine a short session can end before its first reply.
        Await.until(
                "a silent session expires",
                Ensemble.PATIENCE,
                () -> {
                    try (RawClient silent = RawClient.connect(leader.port(), timeoutMillis)) {
                        return logIn(silent).awaitClosed();
                    }
                });
    }

    /** Returns the first connection that gets an answer. */
    private static RawClient keepTrying(Member server, Handshake handshake) {
        List<RawClient> answered = new ArrayList<>();
        Await.until(
                server + " answers the client",
                Ensemble.PATIENCE,
                () -> {
                    RawClient client = RawClient.open(server.port());
                    try {
                        client.handshake(handshake);
                        return answered.add(client);
                    } catch (IOException e) {
                        client.close();
                        return false;
                    }
                });
        return answered.getFirst();
    }

    @Test
    void aSessionOutlivesTheMigrationOfAQuietEnsembleAndTheWayBack() throws Exception {
        try (Ensemble ensemble =
                Ensemble.startDirect(directory, Ensemble.all(REFERENCE, 3), Ensemble.quick())) {
            Member first = ensemble.leader();
            Handshake seen;
            try (RawClient client = RawClient.connect(first.port(), LONG_MILLIS)) {
                client.succeed(Request.create("/lock", null, EPHEMERAL));
                seen = Handshake.reattach(client.session(), client.lastZxid(), LONG_MILLIS);
            }
            replace(ensemble, first, REFERENCE);
            seen = read(ensemble.leader(), seen);
            assertThat(Zxid.counter(seen.lastZxidSeen())).as("the start of an epoch").isZero();

            for (ServerKind kind : List.of(ZABRA, REFERENCE)) {
                Member leader = ensemble.leader();
                ensemble.followers().forEach(follower -> replace(ensemble, follower, kind));
                replace(ensemble, leader, kind);
                seen = read(ensemble.followers().getFirst(), seen);
            }
        }
    }

    private static void replace(Ensemble ensemble, Member member, ServerKind kind) {
        member.stop();
        member.become(kind);
        ensemble.start(member);
        ensemble.awaitAll();
    }

    /**
     * Returns to the session, reads its ephemeral, and returns the handshake for the next server.
     */
    private static Handshake read(Member server, Handshake handshake) throws IOException {
        try (RawClient client = RawClient.connect(server.port(), handshake)) {
            long zxid = client.succeed(exists("/lock")).zxid();
            return Handshake.reattach(client.session(), zxid, LONG_MILLIS);
        }
    }
}
