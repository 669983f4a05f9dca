package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.json.JsonReader;
import zabra.server.ZabraServer;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.Purpose;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;

/** The shared options have their effect, against a server that serves only known users. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("slow")
final class SharedOptionsTest {
    private static final String AS_BOB = " -s SERVER --auth-file ~/bob";

    private Path home;
    private ZabraServer server;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        Files.createDirectory(home.resolve("store"));
        Files.writeString(home.resolve("bob"), "digest:bob:secret\n");
        Files.writeString(
                home.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + home.resolve("data"));
        server =
                TestServer.start(
                        home.resolve("data"),
                        "preAllocSize=64",
                        "admin.enableServer=false",
                        "4lw.commands.whitelist=srvr,cons",
                        "enforce.auth.enabled=true",
                        "enforce.auth.schemes=digest");
        run(0, "shell" + AS_BOB + " create /secret hidden auth::cdrwa");
        run(0, "export /secret -o ~/export" + AS_BOB);
        try (OutputStream out = Files.newOutputStream(home.resolve("backup.zip"))) {
            BackupTool.write(new DataLocation(home.resolve("data"), null), out, _ -> {});
        }
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /** {@code ~} is the test's directory. */
    private Run run(int code, String line) {
        Run run =
                Run.of(
                        Stream.of(line.split(" ", -1))
                                .map(word ->
                                        word.replace("~", home.toString())
                                                .replace(
                                                        "SERVER",
                                                        "127.0.0.1:" + server.clientPort()))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    /** The last line of the JSON, after a check that all lines are objects. */
    private Object json(int code, String line) throws IOException {
        Run run = run(code, line.replaceFirst("^(bench crowd|\\w+)", "$1 --json"));
        List<String> lines =
                line.startsWith("export") || (line.startsWith("backup") && code != 0)
                        ? List.of(run.err().lines().toList().getLast())
                        : run.out().lines().toList();
        for (String each : lines) {
            assertThat(JsonReader.read(each)).as(line).isInstanceOf(Map.class);
        }
        return JsonReader.read(lines.getLast());
    }

    @ParameterizedTest
    @CsvSource({
        "get /secret, data",
        "ls /secret, children",
        "set /secret hidden, path",
        "create /secret/new, created",
        "export /secret -o ~/second, znodes",
        "import ~/export --to /copy --yes, applied",
        "undo /secret --from ~/backup.zip --at end --yes, applied",
        "bench write --quiet --connections=2 --znodes=2 --operations=20 --warmup=0, operations",
        "bench crowd fanout --sessions=2 --rounds=1, lastEventMillis"
    })
    void onlyWithItsIdentityACommandSucceeds(String line, String field) throws IOException {
        assertThat(json(1, line.replace("second", "refused") + " -s SERVER"))
                .asInstanceOf(MAP)
                .containsKeys("error", "message");
        assertThat(json(0, line + AS_BOB))
                .asInstanceOf(MAP)
                .containsKey(field)
                .doesNotContainKey("error");
    }

    @Test
    void anAuthFileMayHaveAByteOrderMarkAndAnEmptyOneIsNamed() throws IOException {
        Path file = Files.writeString(home.resolve("marked"), "\uFEFFdigest:bob:secret\r\n");
        json(0, "get /secret -s SERVER --auth-file ~/marked");
        Files.writeString(file, "\uFEFF\n");
        assertThat(run(1, "get /secret -s SERVER --auth-file ~/marked").err())
                .containsOnlyOnce(file + " is empty");
    }

    @ParameterizedTest
    @CsvSource({
        "version, revision",
        "ask srvr -s SERVER, answer",
        "ask srvr ~/zoo.cfg, answer",
        "top ~/zoo.cfg, servers",
        "get /secret ~/zoo.cfg, data",
        "ls / ~/data, children",
        "who /secret ~/zoo.cfg, path",
        "limit ~/zoo.cfg, limits",
        "server --check ~/zoo.cfg, settings",
        "purge ~/data, removed",
        "verify ~/backup.zip, good",
        "log ~/data, zxid",
        "snapshot ~/data/version-2/snapshot.0 --summary /, descendants",
        "snapshot ~/data/version-2/snapshot.0 --compare ~/data/version-2/snapshot.0 --bytes=-1, in",
        "diff /secret --from ~/backup.zip --since 0x1, path",
        "backup ~/data --to ~/store --once -s SERVER, message",
        "simulate --millis 10ms --servers 1, broken"
    })
    void aResultIsJson(String line, String field) throws IOException {
        assertThat(json(0, line)).asInstanceOf(MAP).containsKey(field).doesNotContainKey("error");
    }

    @ParameterizedTest
    @CsvSource({
        "1, get /secret -s SERVER --auth digest:eve:x, NOAUTH",
        "1, delete /none --local ~/zoo.cfg, NONODE",
        "1, shell -s SERVER --auth none:x get /secret, AUTHFAILED",
        "1, bench read -s SERVER --auth none:x, FAILED",
        "1, get /secret -s SERVER --client-configuration ~/none, FAILED",
        "1, ask srvr -s SERVER --client-configuration ~/none, FAILED",
        "1, check SERVER --auth-file ~/none, FAILED",
        "1, ensemble -s SERVER --auth-file ~/none, FAILED",
        "1, session show 0x1 ~/zoo.cfg, FAILED",
        "1, backup ~/none, FAILED",
        "1, rescue ~/none --dry-run, FAILED",
        "1, stop ~/none, FAILED",
        "1, aot, FAILED",
        "2, snapshot ~/none, INVALID",
        "2, server --check ~/none, INVALID",
        "2, check ~/data --auth digest:a:b, INVALID",
        "2, check ~/data -s SERVER, INVALID",
        "2, backup ~/data -s SERVER, INVALID",
        "2, bench read -s SERVER -c SERVER, INVALID",
        "2, bench -s SERVER crowd idle, INVALID",
        "2, set /secret my ~/data -s SERVER, INVALID",
        "2, restore ~/new --mode exact --at end, INVALID",
        "2, restore ~/new --mode exact --from ~/data, INVALID"
    })
    void aFailureHasOneShape(int code, String line, String error) throws IOException {
        Map<?, ?> failure = (Map<?, ?>) json(code, line);
        assertThat(failure).asInstanceOf(MAP).containsEntry("error", error).containsKey("message");
        assertThat(Set.of("error", "path", "message").containsAll(failure.keySet())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get /secret",
                "ls /secret",
                "set /secret x",
                "export /secret",
                "ensemble",
                "top",
                "who /secret",
                "limit"
            })
    void aMissingLoginIsReportedWithAdvice(String line) throws IOException {
        Map<?, ?> failure = (Map<?, ?>) json(1, line + " -s SERVER");
        assertThat(failure.get("error")).isEqualTo("SESSIONCLOSEDREQUIRESASLAUTH");
        assertThat(failure.get("message").toString())
                .containsOnlyOnce("requires a login")
                .contains("--auth-file", "CLIENT_JVMFLAGS")
                .doesNotContain("No server");
    }

    @Test
    void checkWarnsThatItCouldNotLogIn() {
        assertThat(run(1, "check --json -s SERVER").out())
                .contains("server-login", "server-details-unknown");
        assertThat(run(1, "check --json" + AS_BOB).out())
                .contains("load.administrators")
                .doesNotContain("server-login");
    }

    @Test
    void getTellsTextBytesAndNullApart() throws IOException {
        Files.write(home.resolve("bytes"), new byte[] {-1, 0});
        run(0, "shell" + AS_BOB + " create -f ~/bytes /bytes");
        run(0, "shell" + AS_BOB + " create /null");
        for (String path : List.of("/secret", "/bytes", "/null")) {
            assertThat(json(0, "get " + path + AS_BOB))
                    .isEqualTo(json(0, "shell" + AS_BOB + " get " + path));
        }
        assertThat(json(0, "get /bytes" + AS_BOB))
                .isEqualTo(Map.of("path", "/bytes", "base64", "/wA="));
        assertThat(run(0, "get /bytes" + AS_BOB).err()).contains("not exact", "--json");
        assertThat(run(0, "get /secret" + AS_BOB).err()).isEmpty();
        assertThat(json(0, "delete /null" + AS_BOB)).isEqualTo(Map.of("deleted", "/null"));
    }

    @Test
    void aSystemErrorIsReportedWithAdvice() throws Exception {
        run(0, "limit set one --path /secret --sessions 1 ~/zoo.cfg");
        try (ZabraClient first = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            new Credential("digest", "bob:secret").addTo(first).await();
            first.get("/secret").await();
            assertThat(run(1, "get /secret" + AS_BOB).err())
                    .contains("SYSTEMERROR", "reached a limit");
        } finally {
            run(0, "limit remove one ~/zoo.cfg");
        }
    }

    private static boolean learnsClock(InetSocketAddress address, Connector connector) {
        try (AdminClient client =
                new AdminClient(Endpoints.of(List.of(address), connector), Purpose.CHECK)) {
            return client.search().probes().getFirst().clockAheadMillis().isPresent();
        }
    }

    /** This server tells its clock only in the line of a session that has logged in. */
    @Test
    void checkAsksInASessionWithTheIdentity() throws IOException {
        InetSocketAddress address =
                InetSocketAddress.createUnresolved("127.0.0.1", server.clientPort());
        Connector nobody = ClientSettings.read(null, null).connector();
        assertThat(learnsClock(address, nobody)).isFalse();
        assertThat(
                        learnsClock(
                                address,
                                nobody.with(List.of(new Credential("digest", "bob:secret")))))
                .isTrue();
        assertThat(json(0, "check --accept=server-details-unknown" + AS_BOB))
                .asInstanceOf(MAP)
                .containsKey("findings");
    }

    @Test
    void theModeOfARestoreDecidesAboutTheEpoch() throws IOException {
        String restore = "restore ~/new --log ~/new --create --replace --from ~/backup.zip";
        for (String mode : List.of(" --mode new-epoch", " --at end", "")) {
            assertThat(json(0, restore + mode + " --dry-run"))
                    .asInstanceOf(MAP)
                    .containsEntry("applied", false);
        }
        assertThat(json(0, restore + " --mode exact"))
                .asInstanceOf(MAP)
                .containsKey("snapshotZxid");
    }

    @Test
    void stopFindsARelativeDataDirBesideTheConfiguration() throws Exception {
        int port = OwnPorts.next();
        String rest =
                "\nclientPortAddress=127.0.0.1\nclientPort="
                        + port
                        + "\npreAllocSize=64\nadmin.enableServer=false";
        Files.writeString(home.resolve("relative.cfg"), "dataDir=other" + rest);
        Process process =
                ServerJvm.start(
                        Files.writeString(
                                home.resolve("other.cfg"),
                                "dataDir=" + home.resolve("other") + rest));
        try (BufferedReader log = process.inputReader()) {
            ServerJvm.awaitLine(log, "Serving");
            assertThat(run(0, "stop --wait --json ~/relative.cfg").out())
                    .isEqualTo("{\"pid\":" + process.pid() + ",\"waited\":true}\n");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
