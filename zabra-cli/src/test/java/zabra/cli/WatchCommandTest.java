package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.json.JsonReader;
import zabra.protocol.Acl;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;

/** Runs {@code bin/zabra watch}, and reads each line as it comes. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WatchCommandTest {
    @TempDir Path home;

    private ZabraServer server;
    private ZabraClient client;
    private RunningCommand watch;

    @BeforeEach
    void start() throws Exception {
        server =
                TestServer.start(
                        home.resolve("data"), "preAllocSize=0", "4lw.commands.whitelist=mntr");
        client = ZabraClient.to(address()).connect();
    }

    @AfterEach
    void stop() {
        if (watch != null) {
            watch.close();
        }
        client.close();
        server.close();
    }

    private String address() {
        return "127.0.0.1:" + server.clientPort();
    }

    private void begin(String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of("watch", "/a", "-s", address()));
        line.addAll(List.of(words));
        watch = new RunningCommand(home, Map.of(), line);
    }

    private void watch(String... words) throws IOException {
        begin(words);
        assertThat(watch.errorLine()).isEqualTo("Watching /a");
    }

    private void write(String path, String data) throws InterruptedException {
        client.createOrSet(path, data.getBytes(UTF_8)).await();
    }

    @Test
    void eachChangeOfOneZnodeIsOneLine() throws Exception {
        watch();
        write("/a", "one");
        assertThat(watch.line()).isEqualTo("created /a one");
        write("/a/child", "unseen");
        write("/a", "two\ndeleted /a");
        assertThat(watch.line()).startsWith("changed /a two\\").endsWith("deleted /a");
        client.deleteAll("/a").await();
        assertThat(watch.line()).isEqualTo("deleted /a");
    }

    @Test
    void aSubtreeIsReportedAsJson() throws Exception {
        write("/a/b", "old");
        watch("-R", "--json");
        long zxid = client.set("/a/b", new byte[] {-1}, -1).await().mzxid();
        assertThat(JsonReader.read(watch.line()))
                .asInstanceOf(MAP)
                .containsEntry("event", "changed")
                .containsEntry("path", "/a/b")
                .containsEntry("base64", "/w==")
                .containsEntry("zxid", "0x" + Long.toHexString(zxid));
    }

    @Test
    void skippedValuesAndBriefZnodesAreReported() throws Exception {
        write("/a", "0");
        watch("-R");
        client.multi(List.of(set("1"), set("2"), set("3"))).await();
        assertThat(List.of(watch.line(), watch.line()))
                .containsExactly("missed /a 2 changes", "changed /a 3");
        client.multi(
                        List.of(
                                new Operation.Create("/a/b", null, CreateMode.PERSISTENT, Acl.OPEN),
                                new Operation.Delete("/a/b", -1)))
                .await();
        assertThat(List.of(watch.line(), watch.line()))
                .containsExactly("missed /a/b 1 change", "deleted /a/b");
    }

    private static Operation set(String data) {
        return new Operation.SetData("/a", data.getBytes(UTF_8), -1);
    }

    @Test
    void onceEndsWithTheCodeOfTheCommand() throws Exception {
        write("/a", "value\n");
        begin(
                "--initial",
                "--once",
                "--",
                "sh",
                "-c",
                "echo $ZABRA_WATCH_EVENT $ZABRA_WATCH_PATH; cat; exit 3");
        Run run = watch.end();
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.out()).startsWith("exists /a value").endsWith("\nexists /a\nvalue\n");
    }

    @Test
    void aFailedCommandRunsAgainUntilANewValueComes() throws Exception {
        watch("--", "sh", "-c", "test $ZABRA_WATCH_BYTES = 1 && cat && echo");
        String unread = "2".repeat(500_000);
        write("/a", unread);
        assertThat(watch.line()).endsWith("/a " + unread);
        assertThat(List.of(watch.errorLine(), watch.errorLine()))
                .containsOnly("warning: the command has exited with 1 for /a, and will run again");
        write("/a", "1");
        assertThat(List.of(watch.line(), watch.line())).containsExactly("changed /a 1", "1");
    }

    @Test
    void aMissingProgramEndsTheWatch() throws Exception {
        watch("--", "no-such-program");
        write("/a", "1");
        assertThat(watch.exitCode()).isEqualTo(127);
    }

    @Test
    void theWatchEndsWithItsReader() throws Exception {
        watch();
        watch.closeOutput();
        assertThat(watch.exitCode()).isZero();
    }

    @Test
    void aSlowReaderGetsTheLastValueAndTheNumberOfTheOthers() throws Exception {
        write("/a", "0");
        watch();
        String filler = "x".repeat(100_000);
        int writes = 400;
        for (int i = 1; i < writes; i++) {
            write("/a", filler);
        }
        write("/a", "last");
        long changes = 1;
        for (String line = watch.line(); !line.equals("changed /a last"); line = watch.line()) {
            changes += line.startsWith("missed") ? Long.parseLong(line.split(" ", -1)[2]) : 1;
        }
        assertThat(changes).isEqualTo(writes);
    }

    @Test
    void afterAnExpiredSessionItSaysSoAndReportsTheDifferences() throws Exception {
        write("/a/gone", "x");
        write("/a/kept", "x");
        watch("-R");
        watch.signal("STOP");
        awaitExpiry();
        client.delete("/a/gone", -1).await();
        write("/a", "new");
        watch.signal("CONT");
        assertThat(watch.line()).isEqualTo("missed /a perhaps changes: the session has expired");
        assertThat(List.of(watch.line(), watch.line()))
                .containsExactlyInAnyOrder("changed /a new", "deleted /a/gone");
        write("/a/kept", "y");
        assertThat(watch.line()).isEqualTo("changed /a/kept y");
    }

    @Test
    void aNewInstallationWithTheSameZxidHasAnotherZnode() throws Exception {
        long zxid = client.create("/a", "first".getBytes(UTF_8)).await().stat().czxid();
        watch();
        watch.signal("STOP");
        int port = server.clientPort();
        client.close();
        server.close();
        server =
                TestServer.start(
                        ServerEnvironment.system(), port, home.resolve("anew"), "preAllocSize=0");
        client = ZabraClient.to(address()).connect();
        assertThat(client.create("/a", "third".getBytes(UTF_8)).await().stat().czxid())
                .isEqualTo(zxid);
        watch.signal("CONT");
        assertThat(List.of(watch.line(), watch.line()))
                .containsExactly(
                        "missed /a perhaps changes: the session has expired", "created /a third");
    }

    /** Waits until only the session of the test is left. */
    private void awaitExpiry() {
        while (!Run.of("ask", "mntr", "-s", address()).out().contains("zk_global_sessions\t1\n")) {
            LockSupport.parkNanos(100_000_000);
        }
    }

    @Test
    void anUnreadableZnodeIsMissedUntilItsAclOpens() throws Exception {
        List<Acl> closed = List.of(new Acl(Acl.ADMIN | Acl.WRITE, Acl.OPEN.getFirst().id()));
        write("/a", "");
        client.create("/a/b", "old".getBytes(UTF_8), CreateMode.PERSISTENT, closed).await();
        watch("-R");
        assertThat(watch.line())
                .isEqualTo("missed /a/b perhaps changes: you may not read the znode");
        client.set("/a/b", "new".getBytes(UTF_8), -1).await();
        client.setAcl("/a/b", Acl.OPEN, -1).await();
        assertThat(watch.line()).isEqualTo("created /a/b new");
    }

    @Test
    void aZnodeThatTheUserMayNotReadIsAFailure() throws Exception {
        client.create(
                        "/a",
                        null,
                        CreateMode.PERSISTENT,
                        List.of(new Acl(Acl.ADMIN, Acl.OPEN.getFirst().id())))
                .await();
        Run run = Run.of("watch", "/a", "--json", "-s", address());
        assertThat(run.code()).isOne();
        assertThat(run.out()).contains("\"error\":\"NOAUTH\"");
    }
}
