package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;

/** What the shell can do beside ZooKeeper's. */
class ShellCommandTest {
    @TempDir static Path directory;

    private static ZabraServer server;

    @BeforeAll
    static void start() throws IOException, ConfigException {
        server =
                TestServer.start(
                        directory.resolve("data"), "preAllocSize=0", "admin.enableServer=false");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Run json(String... command) {
        List<String> words = new ArrayList<>(List.of("shell", "--json", "--server"));
        words.add("127.0.0.1:" + server.clientPort());
        words.addAll(List.of(command));
        return Run.of(words.toArray(String[]::new));
    }

    @Test
    void aResultIsOneLineOfJson() {
        assertThat(json("create", "/json", "a \"b\"").out()).isEqualTo("{\"created\":\"/json\"}\n");
        assertThat(json("get", "/json"))
                .isEqualTo(new Run(0, "{\"path\":\"/json\",\"data\":\"a \\\"b\\\"\"}\n", ""));
        assertThat(json("ls", "-s", "/json").out())
                .startsWith("{\"path\":\"/json\",\"children\":[],\"stat\":{\"cZxid\":\"0x")
                .containsOnlyOnce("\n");
        assertThat(json("get", "/nope"))
                .isEqualTo(
                        new Run(
                                1,
                                "{\"error\":\"NONODE\",\"path\":\"/nope\",\"message\":\"Node does"
                                        + " not exist: /nope\"}\n",
                                ""));
        assertThat(json("nonsense").code()).isEqualTo(127);
    }

    @Test
    void dataComesFromAFileAndGoesIntoOneAsItIs() throws IOException {
        byte[] data = {0, (byte) 0xff, '\n', 'x'};
        Path from = Files.write(directory.resolve("from"), data);
        Path to = directory.resolve("to");
        assertThat(json("create", "-f", from.toString(), "/file").code()).isZero();
        assertThat(json("get", "/file").out()).contains("\"base64\":\"AP8KeA==\"");
        assertThat(json("get", "-o", to.toString(), "/file").code()).isZero();
        assertThat(to).hasBinaryContent(data);
        assertThat(json("set", "-f", directory.resolve("no").toString(), "/file").out())
                .contains("no: no such file or directory");
        assertThat(json("get", "/file").out()).contains("AP8KeA==");
    }

    @Test
    void theSessionStaysAfterRefusedCredentials() {
        InputStream before = System.in;
        System.setIn(
                new ByteArrayInputStream(
                        "create -e /mine\naddauth nope x\ngetEphemerals\n"
                                .getBytes(StandardCharsets.UTF_8)));
        try {
            assertThat(json().out()).containsSubsequence("AUTHFAILED", "/mine");
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void theRootHasNoQuotaToDelete() {
        assertThat(json("delquota", "/").out()).doesNotContain("BADARGUMENTS");
    }

    @Test
    void dataComesFromStandardInput() {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream("piped".getBytes(StandardCharsets.UTF_8)));
        try {
            assertThat(json("create", "-f", "-", "/piped", "world:anyone:cdrwa").code()).isZero();
        } finally {
            System.setIn(before);
        }
        assertThat(json("get", "/piped").out()).contains("\"data\":\"piped\"");
    }

    @Test
    void whatIsNotUnderstoodChangesNothing() {
        json("create", "/kept", "data");
        assertThat(json("set", "-b", "/kept", "***").out()).contains("the data is not base64");
        assertThat(json("set", "-v", "x", "/kept", "new").code()).isEqualTo(1);
        assertThat(json("delete", "/kept", "7").out()).contains("BADVERSION");
        assertThat(json("delete", "/kept", "x").code()).isEqualTo(1);
        assertThat(json("get", "/kept").out()).contains("\"data\":\"data\"");
        assertThat(json("set", "-b", "/kept", "aGVs\nbG8=").code()).isZero();
        assertThat(json("get", "/kept").out()).contains("\"data\":\"hello\"");
    }

    @Test
    void dataThatBeginsWithAnAtSignIsData() throws IOException {
        Path file = Files.writeString(directory.resolve("arguments"), "other words");
        assertThat(json("create", "/at", "@" + file).code()).isZero();
        assertThat(json("get", "/at").out()).contains("\"data\":\"@" + file + "\"");
    }

    @Test
    void anAclThatIsHalfUnderstoodChangesNothing() {
        json("create", "/acl");
        for (String wrong : List.of("world:anyone:rx", "world:anyone:r,ann:cdrwa", "")) {
            assertThat(json("setAcl", "/acl", wrong).code()).as(wrong).isEqualTo(1);
        }
        assertThat(json("getAcl", "/acl").out()).contains("\"permissions\":\"cdrwa\"");
    }

    @Test
    void aWrongServerIsRefusedBeforeAnythingIsAsked() {
        Run run = Run.of("shell", "--server", "zk:port", "ls", "/");
        assertThat(run.code()).isEqualTo(ExitCode.INVALID);
        assertThat(run.err()).startsWith("'zk:port' is no HOST:PORT");
    }

    @Test
    void deleteallDeletesPathsThatDoNotFitInOneRequest() {
        String path = "";
        for (int level = 0; level < 5; level++) {
            path += level == 0 ? "/deep" : "/" + "x".repeat(150_000);
            assertThat(json("create", path).code()).isZero();
        }
        assertThat(json("deleteall", "/deep").out()).isEqualTo("{\"path\":\"/deep\"}\n");
        assertThat(json("get", "/deep").out()).contains("NONODE");
    }

    @Test
    void theClientsConfigurationShowsNoPassword() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("client.properties"),
"""
zookeeper.client.secure=true
zookeeper.ssl.keyStore.location=missing.p12
zookeeper.ssl.keyStore.password=s3cr3t
""");
        Run run = json("--client-configuration", file.toString(), "ls", "/");
        assertThat(run.out() + run.err()).contains("missing.p12").doesNotContain("s3cr3t");
    }

    @Test
    void aTerminalGetsNoEscapeCodesAndAPipeGetsTheData() {
        String text = "a\nb\u001b[2J";
        String address = "127.0.0.1:" + server.clientPort();
        assertThat(json("create", "/codes", text, "world:anyone:ra,digest:" + text + ":h:r").code())
                .isZero();
        String oneLine = "a\\u000ab\\u001b[2J";
        String twoLines = "a\nb\\u001b[2J";
        Map.of(
                        List.of("shell", "-s", address, "getAcl", "/codes"),
                        oneLine,
                        List.of("log", directory.resolve("data/version-2/log.1").toString()),
                        "/codes," + oneLine,
                        List.of("shell", "-s", address, "get", "/codes"),
                        twoLines,
                        List.of("get", "--server", address, "/codes"),
                        twoLines)
                .forEach((command, shown) -> {
                    String[] args = command.toArray(String[]::new);
                    assertThat(Run.of(true, args).out()).contains(shown).doesNotContain("\u001b");
                    assertThat(Run.of(false, args).out()).contains(text);
                });
    }

    private static Run text(String line) {
        return Run.of(
                ("shell --server 127.0.0.1:" + server.clientPort() + " " + line).split(" ", -1));
    }

    @Test
    void treeFindAndDuShowASubtree() throws InterruptedException {
        for (String znode : List.of("/t", "/t/a 1", "/t/a/x.y 22", "/t/b", "/t/b/xzy 55555")) {
            text("create " + znode);
        }
        try (ZabraClient owner = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect()) {
            owner.create("/t/b/e", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
            assertThat(text("tree /t").out().lines())
                    .endsWith(
                            "/t",
                            "|-- a  (1 B)",
                            "|   `-- x.y  (2 B)",
                            "`-- b",
                            "    |-- e  (ephemeral)",
                            "    `-- xzy  (5 B)");
            assertThat(json("find", "/t", "-e").out()).contains("[\"/t/b/e\"]");
        }
        assertThat(text("tree -d 1 /t").out())
                .endsWith("|-- a  (1 B, 1 child)\n`-- b  (1 child)\n");
        assertThat(json("find", "/t", "-name", "?.*").out()).contains("[\"/t/a/x.y\"]");
        assertThat(json("find", "/t", "-size", "2").out()).contains("[\"/t/a/x.y\",\"/t/b/xzy\"]");
        assertThat(text("du /t").out().replaceAll(" +", " ").lines())
                .endsWith(" 8 5 /t", " 5 2 /t/b", " 3 2 /t/a");
        for (String wrong : List.of("tree /none", "du -d -1 /t", "find /t x", "tree -d 0 /t")) {
            assertThat(text(wrong).code()).as(wrong).isEqualTo(1);
        }
        assertThat(text("nonsense").err()).contains("\tdeleteall ").doesNotContain("\ttree ");
    }

    @Test
    void anUnreadableZnodeFailsTheCommandButHidesNoOther() {
        for (String znode : List.of("/u", "/u/a x world:anyone:c", "/u/b")) {
            text("create " + znode);
        }
        for (String command : List.of("tree", "find", "du")) {
            Run run = json(command, "/u");
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.out()).contains("\"unreadable\":[\"/u/a\"]", "/u/b");
        }
    }
}
