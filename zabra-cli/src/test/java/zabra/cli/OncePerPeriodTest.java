package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.protocol.Acl;
import zabra.server.ZabraServer;

/** Runs {@code bin/zabra lock --once-per}. JobPeriodTest has the rules of the periods. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OncePerPeriodTest {
    private static final String RECORD = "/job/once-per";
    private static final Run RAN = new Run(0, "ran\n", "");
    private static final Run SKIPPED = new Run(0, "", "");

    @TempDir Path home;

    private final List<RunningCommand> calls = new ArrayList<>();
    private ZabraServer server;
    private ZabraClient client;

    @BeforeEach
    void start() throws Exception {
        server = TestServer.start(home.resolve("data"), "preAllocSize=0");
        client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect();
    }

    @AfterEach
    void stop() {
        calls.forEach(RunningCommand::close);
        client.close();
        server.close();
    }

    private RunningCommand call(String script, String... options) throws IOException {
        List<String> line = new ArrayList<>(List.of("lock", "/job", "--once-per", "1h"));
        line.addAll(List.of(options));
        line.addAll(List.of("-s", "127.0.0.1:" + server.clientPort(), "--", "sh", "-c", script));
        calls.add(new RunningCommand(home, Map.of(), line));
        return calls.getLast();
    }

    private void storeSuccessOfAnHourAgo() throws InterruptedException {
        Instant then = Instant.now().minus(Duration.ofHours(1));
        String text = "done start=%s lastCall=%s lastRun=%s".formatted(then, then, then);
        client.createWithParents(RECORD, text.getBytes(UTF_8)).await();
    }

    @Test
    void onlyASuccessCountsAndTheRightsOfTheLockAreEnough() throws Exception {
        Acl rights = new Acl(Acl.READ | Acl.CREATE | Acl.DELETE, Acl.OPEN.getFirst().id());
        client.create("/job", null, CreateMode.PERSISTENT, List.of(rights)).await();
        assertThat(call("exit 3").end().code()).isEqualTo(3);
        RunningCommand first = call("echo ran");
        RunningCommand second = call("echo ran");
        assertThat(List.of(first.end(), second.end())).containsExactlyInAnyOrder(RAN, SKIPPED);
        assertThat(client.children("/job").await().names()).containsExactly("once-per");
        assertThat(client.set(RECORD, null, -1)).failsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aBusyLockIsAFailureOnlyIfNoCallOfThisPeriodHasBegun() throws Exception {
        storeSuccessOfAnHourAgo();
        try (Grant _ = new Lock(client, "/job").acquire()) {
            assertThat(call("echo ran", "--wait", "0").end().code()).isEqualTo(75);
        }
        RunningCommand holder = call("echo ran; read go");
        assertThat(holder.line()).isEqualTo("ran");
        assertThat(call("echo ran", "--wait", "0").end()).isEqualTo(SKIPPED);
        holder.type("go");
        assertThat(holder.exitCode()).isZero();
    }

    @Test
    void aSuccessThatCannotBeStoredIsAFailureAndTheJobRunsAgain() throws Exception {
        RunningCommand holder = call("echo ran; read go");
        assertThat(holder.line()).isEqualTo("ran");
        Acl closed = new Acl(Acl.READ | Acl.ADMIN, Acl.OPEN.getFirst().id());
        client.setAcl("/job", List.of(closed), -1).await();
        holder.type("go");
        Run run = holder.end();
        assertThat(run.code()).isEqualTo(76);
        assertThat(run.err()).contains("has succeeded, but may run again");
        client.setAcl("/job", Acl.OPEN, -1).await();
        assertThat(call("echo ran").end()).isEqualTo(RAN);
    }

    @Test
    void aRunWhoseWorkerIsStoppedIsNoSuccess() throws Exception {
        RunningCommand holder = call("sleep 600 &", "--session-timeout", "10s");
        assertThat(holder.errorLine()).contains("the lock waits for sleep");
        holder.signal("TERM");
        assertThat(holder.exitCode()).isNotZero();
        assertThat(call("echo ran").end()).isEqualTo(RAN);
    }

    @Test
    void foreignDataIsNeitherTrustedNorReplaced() throws Exception {
        client.createWithParents(RECORD, "mine".getBytes(UTF_8)).await();
        Run run = call("echo ran").end();
        assertThat(run.code()).isEqualTo(69);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains(RECORD + " has other data");
    }
}
