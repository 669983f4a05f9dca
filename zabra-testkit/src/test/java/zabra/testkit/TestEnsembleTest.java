package zabra.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.FourLetterWord;
import zabra.client.ZabraClient;
import zabra.client.recipes.Lock;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;

@Tag("slow")
@Timeout(120)
@WithZabra
final class TestEnsembleTest {
    private static ZabraClient connect(TestServer server) {
        return ZabraClient.to(server.connectString()).connect();
    }

    /** Repeats a read that a fault of the test has hit. */
    private static boolean exists(ZabraClient client, String path) throws InterruptedException {
        while (true) {
            try {
                client.sync(path).await();
                return client.exists(path).await().isPresent();
            } catch (ClientException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.CONNECTIONLOSS);
            }
        }
    }

    @RepeatedTest(2)
    void eachTestHasAnEmptyTree(ZabraClient client) throws Exception {
        assertThat(client.children("/").await().names()).containsExactly("zookeeper");
        client.create("/a", null).await();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dataAndSessionsSurviveARestart(boolean child) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.builder().childProcess(child).start();
                ZabraClient client = connect(ensemble.server(1))) {
            client.create("/a", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
            ensemble.server(1).kill();
            assertThatThrownBy(ensemble::leader).hasMessageContaining("no quorum");
            ensemble.server(1).restart();
            assertThat(exists(client, "/a")).isTrue();
            assertThat(ensemble.log()).contains("Stopped");
        }
        assertThatThrownBy(
                        TestEnsemble.builder().childProcess(child).setting("tickTme", "1")::start)
                .hasMessageContaining("tickTme");
    }

    @Test
    @WithZabra(servers = 3)
    void eachFaultOfTheLeaderCausesAnElection(TestEnsemble ensemble) throws Exception {
        failOver(ensemble, "/killed", TestServer::kill, TestServer::restart);
        failOver(ensemble, "/paused", TestServer::pause, TestServer::resume);
        failOver(ensemble, "/cut", ensemble::partition, _ -> ensemble.heal());
    }

    private static void failOver(
            TestEnsemble ensemble,
            String path,
            Consumer<TestServer> fault,
            Consumer<TestServer> repair)
            throws Exception {
        TestServer old = ensemble.leader();
        fault.accept(old);
        TestServer next = ensemble.leader();
        try (ZabraClient client = connect(next)) {
            client.create(path, null).await();
            assertThat(ensemble.serverOf(client.sessionId())).isEqualTo(next).isNotEqualTo(old);
        }
        repair.accept(old);
        try (ZabraClient client = connect(old)) {
            assertThat(exists(client, path)).isTrue();
        }
    }

    @Test
    void anExpiredSessionLosesItsLock(TestEnsemble ensemble, ZabraClient ann, ZabraClient bob)
            throws Exception {
        CompletableFuture<String> loss = new CompletableFuture<>();
        new Lock(ann, "/lock").acquire().onLost(loss::complete);
        ensemble.expireSession(ann.sessionId());
        assertThat(bob.children("/lock").await().names()).isEmpty();
        assertThat(loss.get()).isEqualTo("the session has expired");
    }

    @Test
    void aWriteWithALostReplyHasHappened(TestEnsemble ensemble, ZabraClient client)
            throws Exception {
        CompletableFuture<Void> lost = ensemble.loseNextWriteReply("/b");
        client.create("/a", null).await();
        client.exists("/b").await();
        assertThatThrownBy(client.create("/b", null)::await)
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.isUncertain()).isTrue());
        assertThat(lost).isCompleted();
        assertThat(client.exists("/b").await()).isPresent();
        ensemble.loseNextReply();
        assertThatThrownBy(client.exists("/b")::await).isInstanceOf(ClientException.class);
    }

    @Test
    void theJvmStaysAsItWas() throws Exception {
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        int beans = ManagementFactory.getPlatformMBeanServer().getMBeanCount();
        Object properties = System.getProperties().clone();
        try (TestEnsemble ensemble = TestEnsemble.start(3);
                ZabraClient client = connect(ensemble.leader())) {
            client.create("/a", null).await();
            assertThat(
                            FourLetterWord.ask(
                                    client.server().orElseThrow(), "ruok", 30_000, Socket::new))
                    .isEqualTo("imok");
            assertThat(ManagementFactory.getPlatformMBeanServer().getMBeanCount()).isEqualTo(beans);
        }
        assertThat(System.getProperties()).isEqualTo(properties);
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!threads.contains(thread)
                    && (thread.getName().startsWith("zabra") || !thread.isDaemon())) {
                assertThat(thread.join(Duration.ofSeconds(30))).as(thread.getName()).isTrue();
            }
        }
    }
}
