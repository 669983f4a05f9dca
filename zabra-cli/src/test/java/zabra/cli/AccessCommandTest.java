package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;

/** Locks three servers that have no administrator, by local access to one of them. */
@Tag("slow")
class AccessCommandTest {
    @TempDir Path home;
    private List<Integer> ports;
    private final List<ZabraServer> servers = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        ports = OwnPorts.next(9);
        StringBuilder members = new StringBuilder();
        for (int id = 1; id <= 3; id++) {
            members.append(
                    "server.%d=127.0.0.1:%d:%d;127.0.0.1:%d\n"
                            .formatted(
                                    id, ports.get(id + 2), ports.get(id + 5), ports.get(id - 1)));
        }
        for (int id = 1; id <= 3; id++) {
            Path data = Files.createDirectory(home.resolve("data" + id));
            Files.writeString(data.resolve("myid"), Integer.toString(id));
            String settings =
                    "initLimit=20\nsyncLimit=20\npreAllocSize=64\nadmin.enableServer=false\n"
                            + (id == 3 ? "tls.identityPattern=DNS:solr\n" : "");
            Path file =
                    Files.writeString(
                            home.resolve(id + ".cfg"), settings + members + "dataDir=" + data);
            servers.add(
                    ZabraServer.start(
                            ConfigReader.of(Map.of(), new Properties())
                                    .read(file, List.of())
                                    .config()));
        }
        for (int id = 1; id <= 3; id++) {
            succeed("shell --wait -s @" + id + " create /app" + id);
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(ZabraServer::close);
    }

    /** {@code ~} is the directory, and {@code @2} the address of server 2. */
    private Run run(String line) {
        return Run.of(
                Stream.of(line.split(" ", -1))
                        .map(word ->
                                word.startsWith("@")
                                        ? "127.0.0.1:"
                                                + ports.get(Integer.parseInt(word.substring(1)) - 1)
                                        : word.replace("~", home.toString()))
                        .toArray(String[]::new));
    }

    private String succeed(String line) {
        Run run = run(line);
        assertThat(run.code()).as("%s: %s", line, run.err()).isZero();
        return run.out();
    }

    private String fail(String line) {
        Run run = run(line);
        assertThat(run.code()).as("%s: %s", line, run.out()).isNotZero();
        return run.err();
    }

    /** A suggested command, at the end of its line. */
    private String hint(String arguments) {
        return "zabra access " + arguments.replace("~", home.toString()) + "\n";
    }

    @Test
    void threeStepsLockTheTree() throws Exception {
        assertThat(fail("access watch -s @1")).contains("only an administrator");
        assertThat(fail("access suggest ~/1.cfg")).contains(hint("watch ~/1.cfg"));
        assertThat(succeed("access ~/2.cfg")).contains(hint("watch ~/2.cfg"));
        assertThat(succeed("access watch --local ~/1.cfg --auth digest:ops:hidden"))
                .contains(hint("suggest --local ~/1.cfg --auth SCHEME:SECRET"));
        succeed("set /app2 x -s @2");
        succeed("get /app3 -s @3");
        String rules = succeed("access suggest ~/1.cfg");
        assertThat(rules)
                .contains(
                        "monthly job",
                        "client ip:127.0.0.1\n",
                        "subtree /app2 all",
                        "subtree /app3 read");
        assertThat(succeed("access unused ~/1.cfg"))
                .contains("/app1")
                .doesNotContain("/app2", "/app3");

        Files.writeString(
                home.resolve("rules"), rules.replace("\n", "\r\n"), StandardCharsets.UTF_16);
        assertThat(succeed("access rehearse ~/rules ~/1.cfg")).contains(hint("~/1.cfg"));
        succeed("get /app1 -s @3");
        assertThat(succeed("access ~/1.cfg"))
                .containsPattern("(?s)would have refused:.*\n +1 +ip:127.0.0.1 +read +/app1");

        assertThat(succeed("access apply ~/rules ~/1.cfg"))
                .contains(
                        "revert in 10m",
                        hint("~/1.cfg"),
                        hint("confirm ~/1.cfg"),
                        hint("revert ~/1.cfg"));
        fail("get /app1 -s @3");
        succeed("set /app2 y -s @3");
        succeed("get /app1 --local ~/2.cfg");
        assertThat(fail("access watch --forget ~/1.cfg"))
                .contains("on trial", hint("confirm ~/1.cfg"));
        assertThat(succeed("access confirm ~/2.cfg")).containsPattern("exists +/app1 +protect /");
        assertThat(fail("access confirm ~/2.cfg"))
                .contains("no rules are on trial", hint("off ~/2.cfg"));
        assertThat(succeed("access rules ~/3.cfg")).isEqualTo(rules);
        assertThat(succeed("access explain /app3 --client ip:127.0.0.1 ~/1.cfg"))
                .containsPattern("read +allowed")
                .containsPattern("write +refused");
        assertThat(run("status ~/1.cfg").out())
                .contains("Access rules keep unauthorized clients from writing");

        Files.writeString(home.resolve("rules"), "protect /");
        succeed("access apply ~/rules ~/1.cfg");
        assertThat(run("status -s @1").out())
                .contains("[server-details-unknown]", "ask as an administrator")
                .doesNotContain("[tls-off]");
        assertThat(run("status ~/1.cfg").out())
                .contains("Access rules keep unauthorized clients from writing", "[tls-off]")
                .doesNotContain("[server-details-unknown]", "[tree-open]");
        succeed("ensemble ~/1.cfg");
        assertThat(fail("ensemble lead 1 -s @2")).contains("only an administrator");
        succeed("access revert ~/1.cfg");

        assertThat(fail("delete /zookeeper/access --local ~/1.cfg")).contains("children");

        succeed("access off ~/1.cfg");
        succeed("get /app1 -s @3");
    }

    @Test
    void aQuietClientIsNamedAndARefusedOneIsOffered() throws Exception {
        Files.writeString(home.resolve("rules"), "protect /app1\nprotect /App2");
        succeed("shell -s @1 setAcl / world:anyone:cdrwa,digest:backup:hidden:cdrwa");
        try (ZabraClient quiet = ZabraClient.to("127.0.0.1:" + ports.get(2)).connect()) {
            quiet.sync("/").await();
            for (String action : List.of("rehearse ~/rules", "show", "apply ~/rules", "confirm")) {
                assertThat(run("access " + action + " ~/1.cfg").err())
                        .as(action)
                        .contains(
                                "ip:127.0.0.1 is connected, but no block names it",
                                "No client can use /app1",
                                "line 2: /App2 does not exist",
                                "digest:backup has all permissions");
            }
        }
        succeed("access watch ~/1.cfg");
        fail("set /app1 x -s @3");
        assertThat(succeed("access suggest ~/1.cfg"))
                .containsPattern("# client ip:127.0.0.1\n# \\w+ /app1");
        assertThat(succeed("access unused ~/1.cfg")).doesNotContain("/app1");
    }

    @Test
    void theStatusNoticesThatCertificatesGetDifferentIdentities() {
        assertThat(run("status ~/1.cfg").out())
                .containsPattern("tls.identityPattern.*ensemble-settings")
                .doesNotContain("solr");
    }

    @Test
    void watchingAndOwnCommandsLeaveNoTrace() throws Exception {
        succeed("access watch ~/1.cfg");
        assertThat(succeed("shell -s @2 ls -R /")).contains("/zookeeper/access/keep");
        succeed("access watch --forget ~/1.cfg");
        assertThat(succeed("shell -s @1 ls /zookeeper")).doesNotContain("access");

        Files.writeString(home.resolve("rules"), "protect /");
        succeed("access apply ~/rules ~/1.cfg");
        assertThat(run("status ~/1.cfg").out()).contains("on trial until", "and then none");
        assertThat(run("check ~/1.cfg --json").out()).contains("Access rules: 0 blocks for /");
        assertThat(succeed("access confirm ~/1.cfg")).contains("Refused during the trial: nothing");
    }

    @Test
    void aMemberThatDoesNotAnswerPreventsEnforcing() throws Exception {
        Files.writeString(home.resolve("rules"), "protect /app1");
        servers.getFirst().close();
        succeed("shell --wait -s @2 ls /");
        assertThat(fail("access apply ~/rules ~/2.cfg"))
                .contains("server 1 does not answer", "--without 1");
        succeed("get /app1 -s @2");
        succeed("access apply ~/rules ~/2.cfg --without 1");
        fail("get /app1 -s @3");
        succeed("access revert ~/2.cfg");
        succeed("get /app1 -s @3");
    }
}
