package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.protocol.WordAnswer;
import zabra.server.ServerEnvironment;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.FileSystemDisk;

/** What the server's user sees of a locked ensemble whose lines have no client ports. */
@Tag("slow")
@Timeout(120)
final class LockedEnsembleTest {

    private static final String SECRET = "hunter2";
    private static final List<String> REPORTS =
            List.of("top", "who /app", "session list", "limit list", "access");

    @TempDir Path home;

    private InProcessEnsemble servers;

    /** Syncs of the servers 2 and 3 wait for it. */
    private volatile CompletableFuture<String> disks = CompletableFuture.completedFuture("");

    @BeforeEach
    void startAndLock() throws Exception {
        servers =
                new InProcessEnsemble(
                        home,
                        sid ->
                                List.of(
                                        "failover.timeoutMs=0",
                                        "syncLimit=60",
                                        "member.zone=z" + sid,
                                        "# " + SECRET,
                                        "token=" + SECRET,
                                        "ssl.keyStore.password=" + SECRET,
                                        "DigestAuthenticationProvider.superDigest=super:"
                                                + SECRET));
        servers.removeClientPortsFromLines();
        servers.start(
                ServerEnvironment.system()
                        .withDisks((directory, create) ->
                                waiting(Disk.class, new FileSystemDisk(directory, create))),
                2,
                3);
        servers.start(1);
        try (ZabraClient client = servers.connect(1, SECRET)) {
            client.create("/app", SECRET.getBytes(UTF_8)).await();
        }
        succeed(
                "access apply "
                        + Files.writeString(
                                home.resolve("rules"), "# " + SECRET + "\nprotect /\n"));
    }

    private <T> T waiting(Class<T> type, T real) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            if (method.getName().startsWith("sync")) {
                                disks.join();
                            }
                            try {
                                Object result = method.invoke(real, arguments);
                                return result instanceof DiskFile file
                                        ? waiting(DiskFile.class, file)
                                        : result;
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }

    @AfterEach
    void stop() {
        disks.complete("");
        servers.close();
    }

    private String succeed(String line) {
        Run run = servers.runLocally(line);
        assertThat(run.code()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    private String awaitStatus(Predicate<String> wanted) {
        return Stream.generate(() -> servers.runLocally("status --local").out())
                .takeWhile(_ -> !Thread.currentThread().isInterrupted())
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    private long zxid() throws IOException {
        return new WordAnswer(servers.ask(1, "srvr")).zxid().orElseThrow();
    }

    @Test
    void lookingCoversAllMembersAndWritesNothing() throws IOException {
        long before = zxid();
        assertThat(awaitStatus(text -> !text.contains("server-details-unknown")))
                .contains("Any one zone may fail", servers.address(3))
                .doesNotContain("[server-");
        assertThat(succeed("ensemble")).contains(servers.address(3), "Any server may fail");
        assertThat(servers.runLocally("check --json --local").out()).contains("myid 2", "myid 3");
        REPORTS.forEach(
                line -> assertThat(succeed(line + " --json")).contains("\"complete\":true"));
        assertThat(zxid()).isEqualTo(before);
        assertThat(succeed("access --json")).contains("\"refused\":{\"rows\":[]");
    }

    @Test
    void theStatusNamesHangingDisks() {
        disks = new CompletableFuture<>();
        try (ZabraClient _ = ZabraClient.to(servers.address(1)).connect()) {
            assertThat(awaitStatus(text -> text.contains("[server-disk-slow]")))
                    .contains("has been waiting for the disk")
                    .doesNotContain("member.zone");
            REPORTS.forEach(
                    line -> assertThat(succeed(line + " --json")).contains("\"complete\":true"));
            disks.complete("");
        }
    }

    @Test
    void withoutAQuorumReportsAnswerAndTheBundleHasNoSecret() throws IOException {
        servers.stop(2);
        servers.stop(3);
        awaitStatus(text -> text.contains("server 1: It answers, but serves nobody"));
        assertThat(succeed("top --view subtrees")).contains("/app");
        Run rules = servers.runLocally("access rules");
        assertThat(rules.code()).isOne();
        assertThat(rules.out() + rules.err()).contains("protect /", "may lack the last changes");
        assertThat(servers.runLocally("ensemble --json").out())
                .contains("\"quorum\":false", "\"state\":\"searching\"");
        assertThat(servers.runLocally("ensemble lead 1 --json").out())
                .contains("no quorum", "CONNECTIONLOSS");

        Path file = home.resolve("report.zip");
        Run run = servers.runLocally("status --bundle " + file);
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("names hosts, addresses", "all files of server 3");
        assertThat(servers.runLocally("status --bundle " + file).err()).contains("exists");
        Map<String, String> texts = new HashMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                texts.put(
                        entry.getName(),
                        new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        assertThat(texts.values()).noneMatch(text -> text.contains(SECRET));
        Map.of(
                        "index.txt",
                        "all files of server 2",
                        "status.txt",
                        "No quorum",
                        "server-1/status.json",
                        "looking",
                        "server-1/settings.json",
                        "superDigest",
                        "server-1/metrics.txt",
                        "zk_znode_count",
                        "server-1/events.json",
                        "the client closed it",
                        "server-1/files.json",
                        "currentEpoch",
                        "server-1/threads.txt",
                        "zabra-replica")
                .forEach((name, part) -> assertThat(texts.get(name)).as(name).contains(part));
    }
}
