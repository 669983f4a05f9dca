package zabra.server.views.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Membership;
import zabra.network.http.HttpClient;
import zabra.network.http.HttpLimits;
import zabra.network.http.HttpPortOptions;
import zabra.network.http.HttpServer;

/** What a server makes of the others' health pages; here they all are those of one server. */
final class VoterPagesTest {
    private final AtomicReference<Optional<String>> idle = new AtomicReference<>(Optional.empty());
    private final HealthPages pages = new HealthPages(() -> false, Optional.of(voters("1 2 3")));
    private final HttpServer server = new HttpServer(HttpLimits.DEFAULT);
    private int port;

    private static Membership voters(String sids) {
        StringBuilder lines = new StringBuilder("server.99=127.0.0.1:2888:3888:observer");
        for (String sid : sids.split(" ", -1)) {
            lines.append("\nserver.").append(sid).append("=127.0.0.1:2888:3888");
        }
        return Membership.parse(lines.toString());
    }

    @BeforeEach
    void serve() throws Exception {
        port =
                server.start(
                        "health.port",
                        new HttpPortOptions(HttpPortOptions.ANY_FREE, "127.0.0.1"),
                        Optional.empty(),
                        pages.pages());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private VoterPages others(String voters) {
        return new VoterPages(1, voters(voters), port, HttpClient.plain());
    }

    private void expect(Readiness readiness) {
        Map<Long, Readiness> seen = others("1 2 3").readiness();
        assertThat(seen).isEqualTo(Map.of(2L, readiness, 3L, readiness));
    }

    @Test
    void tellsWhetherAnotherServerServes() {
        expect(Readiness.IDLE);
        pages.running(new Liveness(Map.of(), () -> 0, 1000, 1000), idle::get, () -> "");
        expect(Readiness.READY);
        pages.leaving();
        expect(Readiness.LEAVING);
        idle.set(Optional.of("looking - election"));
        expect(Readiness.IDLE);
        pages.stopping();
        expect(Readiness.AWAY);
        server.close();
        expect(Readiness.AWAY);
    }

    @ParameterizedTest
    @CsvSource({
        "Zxid: 0x1|Mode: leader|, READY",
        "Zxid: 0x1|Mode: follower|, READY",
        "Zxid: 0x1|Mode: read-only|, IDLE",
        "This ZooKeeper instance is not currently serving requests|, IDLE",
        "'', AWAY"
    })
    void asksAVoterWithoutHealthPagesAtItsClientPort(String answer, Readiness expected)
            throws Exception {
        try (ServerSocket zooKeeper = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            server.close();
            zooKeeper.setSoTimeout(30_000);
            Membership members =
                    Membership.parse(
                            "server.1=127.0.0.1:1:2\nserver.2=127.0.0.1:3:4;"
                                    + zooKeeper.getLocalPort());
            VoterPages others = new VoterPages(1, members, port, HttpClient.plain());
            var seen = CompletableFuture.supplyAsync(others::readiness);
            try (Socket asking = zooKeeper.accept()) {
                assertThat(asking.getInputStream().readNBytes(4)).asString().isEqualTo("srvr");
                asking.getOutputStream()
                        .write(answer.replace('|', '\n').getBytes(StandardCharsets.UTF_8));
            }
            assertThat(seen.get()).isEqualTo(Map.of(2L, expected));
        }
    }

    private void check(String voters) throws IOException {
        VoterLists.check(voters(voters), true, others(voters));
    }

    /** The server that starts learns the members from them. */
    @Test
    void serversThatHaveAgreedOnTheirMembersRefuseNothing() throws IOException {
        pages.members(() -> voters("1 2 3").withVersion(0x100000000L));
        check("1 2 3 4 5");
        assertThatIOException()
                .isThrownBy(() -> VoterLists.check(voters("1 2 4"), false, others("1 2 4")));
    }

    @Test
    void votersThatDifferByMoreThanOneFromThoseOfARunningServerAreRefused() {
        for (String good : new String[] {"1 2 3", "1 2 3 4", "1 2"}) {
            assertThatCode(() -> check(good)).as(good).doesNotThrowAnyException();
        }
        for (String bad : new String[] {"1 2 3 4 5", "1 2 4"}) {
            assertThatIOException()
                    .as(bad)
                    .isThrownBy(() -> check(bad))
                    .withMessageContaining("server 2 runs with the voters 1,2,3")
                    .withMessageContaining("configured with " + bad.replace(' ', ','));
        }
    }

    @Test
    void whoDoesNotAnswerOrHasNoListRefusesNothing() throws Exception {
        server.close();
        check("1 2 3 4 5");
        try (HttpServer without = new HttpServer(HttpLimits.DEFAULT)) {
            port =
                    without.start(
                            "health.port",
                            new HttpPortOptions(HttpPortOptions.ANY_FREE, "127.0.0.1"),
                            Optional.empty(),
                            Map.of());
            check("1 2 3 4 5");
        }
    }
}
