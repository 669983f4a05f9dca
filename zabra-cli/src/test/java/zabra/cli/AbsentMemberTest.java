package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.survey.Survey;
import zabra.client.ZabraClient;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;

/** All commands say the same about server 3, with local access and with a login. */
@Tag("slow")
@Timeout(180)
final class AbsentMemberTest {

    private InProcessEnsemble servers;

    @BeforeEach
    void prepare(@TempDir Path home) throws IOException {
        servers =
                new InProcessEnsemble(
                        home,
                        _ -> List.of("load.administrators=" + InProcessEnsemble.digest("ann")));
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private void assertAllSay(String text) {
        List<String> lines =
                List.of("status", "ensemble", "top", "who /", "session list", "limit", "access");
        String login = " --auth digest:ann:secret -s " + servers.address(1);
        List<Run> runs = new ArrayList<>(Survey.askAll(lines, servers::runLocally));
        runs.addAll(Survey.askAll(lines, line -> Run.of((line + login).split(" ", -1))));
        assertThat(runs).allSatisfy(run -> assertThat(run.out() + run.err()).contains(text));
    }

    @Test
    void aMemberIsDownOrFrozen() throws Exception {
        servers.start(1, 2);
        String down = "does not answer: cannot connect to " + servers.address(3);
        assertAllSay(down);
        Path stopped = Files.createDirectories(servers.file(3).getParent());
        Files.writeString(stopped.resolve("myid"), "3");
        Files.writeString(
                servers.file(3), Files.readString(servers.file(1)) + "dataDir=" + stopped);
        assertThat(Run.of("ensemble", servers.file(3).toString()).out()).contains(down, "leads");
        assertThat(servers.runLocally("check").out()).contains(down);
        try (ServerSocket _ =
                new ServerSocket(servers.clientPort(3), 50, InetAddress.getLoopbackAddress())) {
            assertAllSay(
                    "does not answer: "
                            + servers.address(3)
                            + " accepted the connection, but was silent");
        }
    }

    @Test
    void anotherMemberAnswersAtItsAddress() throws Exception {
        servers.lines.put(3, servers.quorumAddress(3));
        servers.start(1, 2);
        assertAllSay("does not answer: nothing listens at its election port");
        // ZooKeeper would listen there, and would not answer at its quorum port either.
        try (ServerSocket _ =
                new ServerSocket(servers.electionPort(3), 50, InetAddress.getLoopbackAddress())) {
            assertAllSay("was not asked: server 1 answers at " + servers.address(1));
        }
    }

    @Test
    void aMemberRunsButHasAnotherClientAddress() throws Exception {
        String right = servers.lines.put(3, servers.quorumAddress(3) + ";" + servers.address(4));
        servers.start(1, 2);
        servers.lines.put(3, right);
        servers.start(3);
        assertAllSay(
                "runs, but was not reached at its client address: cannot connect to "
                        + servers.address(4));
        assertThat(servers.runLocally("top --json").out()).contains("\"complete\":true");
        assertThat(
                        Run.of(
                                        "top",
                                        "--json",
                                        "--auth",
                                        "digest:ann:secret",
                                        "-s",
                                        servers.address(1))
                                .out())
                .contains("\"complete\":true");
    }

    @Test
    void aStandaloneServerAtItsAddressGetsNoSession(@TempDir Path data) throws Exception {
        try (ZabraServer alone =
                TestServer.start(
                        data,
                        "preAllocSize=0",
                        "admin.enableServer=false",
                        "load.administrators=" + InProcessEnsemble.digest("ann"))) {
            String address = "127.0.0.1:" + alone.clientPort();
            servers.lines.put(3, servers.quorumAddress(3) + ";" + address);
            servers.start(1, 2);
            Run run =
                    Run.of(
                            ("limit set a --path /a --requests 5 --auth digest:ann:secret -s "
                                            + servers.address(1))
                                    .split(" ", -1));
            assertThat(run.err()).contains("server 3 is not included: a standalone server answers");
            assertThat(Run.of("ask", "srvr", "-s", address).out()).contains("Zxid: 0x0\n");
        }
    }

    @Test
    void theOldSessionsOfAMemberWithoutALeaderDoNotCount() throws Exception {
        servers.start(1, 2, 3);
        String id;
        try (ZabraClient client = servers.connect(1)) {
            id = "0x" + Long.toHexString(client.sessionId());
            servers.connect(3).close();
            servers.stop(3);
        }
        // Server 3 gets wrong election ports.
        for (int sid = 1; sid <= 2; sid++) {
            servers.lines.put(
                    sid, "127.0.0.1:" + servers.quorumPort(sid) + ":" + servers.consolePort(sid));
        }
        servers.lines.put(
                3,
                "127.0.0.1:"
                        + servers.quorumPort(3)
                        + ":"
                        + servers.consolePort(3)
                        + ";"
                        + servers.address(3));
        servers.launch(ServerEnvironment.system(), 3);
        Run run = servers.runLocally("session list");
        assertThat(run.out()).doesNotContain(id);
        assertThat(run.err()).contains("server 3 is not included: it has no leader");
    }
}
