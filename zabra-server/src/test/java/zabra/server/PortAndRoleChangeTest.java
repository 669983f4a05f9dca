package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigReader;

/** Three servers whose ports and roles a client changes by reconfig. */
@Timeout(180)
final class PortAndRoleChangeTest {
    @TempDir private Path directory;

    private final Map<Integer, ZabraServer> servers = new TreeMap<>();
    private final Map<Integer, Line> lines = new TreeMap<>();
    private Iterator<Integer> ports;
    private int writes;

    private final class Line {
        private int quorum = ports.next();
        private int election = ports.next();
        private int client = ports.next();
        private String role = "participant";
    }

    @BeforeEach
    void start() throws Exception {
        ports = OwnPorts.next(14).iterator();
        for (int sid = 1; sid <= 3; sid++) {
            lines.put(sid, new Line());
        }
        for (int sid : lines.keySet()) {
            Path data = Files.createDirectories(directory.resolve("data" + sid));
            Files.writeString(data.resolve("myid"), sid + "\n");
            Files.writeString(
                    data.resolve("zoo.cfg"),
                    "dataDir="
                            + data
                            + "\ntickTime=500\ninitLimit=10\nsyncLimit=20\npreAllocSize=64\n"
                            + "admin.enableServer=false\nreconfigEnabled=true\nskipACL=yes\n"
                            + members());
            start(sid);
        }
        writeEverywhere();
    }

    private void start(int sid) throws Exception {
        Path file = directory.resolve("data" + sid + "/zoo.cfg");
        servers.put(
                sid,
                ZabraServer.start(
                        ConfigReader.of(Map.of(), new Properties())
                                .read(file, List.of())
                                .config()));
    }

    @AfterEach
    void stop() {
        servers.values().forEach(ZabraServer::close);
    }

    @Test
    void everyKindOfPortMoves() throws Exception {
        int leader = leader();
        int follower = leader % 3 + 1;
        int old = lines.get(follower).client;
        try (WireClient staying = WireClient.open(old)) {
            lines.get(follower).client = ports.next();
            reconfigure(leader);
            assertThat(staying.create("/stayed", 0)).isZero();
        }
        assertThatThrownBy(() -> WireClient.open(old)).isInstanceOf(IOException.class);

        lines.get(leader).quorum = ports.next();
        lines.values().forEach(line -> line.election = ports.next());
        reconfigure(leader);
        // Only a restarted server has to use the new ports.
        for (int sid : List.of(follower, leader)) {
            servers.get(sid).close();
            start(sid);
            writeEverywhere();
        }
    }

    @Test
    void aFollowerAndThenTheLeaderObserveAndVoteAgain() throws Exception {
        for (int sid : List.of(leader() % 3 + 1, leader())) {
            for (String role : List.of("observer", "participant")) {
                lines.get(sid).role = role;
                reconfigure(sid % 3 + 1);
            }
        }
        assertThat(mode(leader())).isEqualTo("leader");
    }

    private String members() {
        StringBuilder text = new StringBuilder();
        lines.forEach((sid, line) ->
                text.append(
                        "server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:%d\n"
                                .formatted(
                                        sid, line.quorum, line.election, line.role, line.client)));
        return text.toString();
    }

    private void reconfigure(int at) throws IOException {
        try (WireClient client = WireClient.open(lines.get(at).client)) {
            assertThat(
                            client.call(
                                    OpCode.RECONFIG,
                                    out ->
                                            out.writeString(null)
                                                    .writeString(null)
                                                    .writeString(members())
                                                    .writeLong(-1)))
                    .isZero();
        }
        writeEverywhere();
    }

    /**
     * Waits until each server has the role of its line. Then each must accept a write, and know the
     * members.
     */
    private void writeEverywhere() throws IOException {
        lines.forEach((sid, line) -> {
            while (!mode(sid)
                    .matches(line.role.equals("observer") ? "observer" : "leader|follower")) {
                assertThat(Thread.interrupted()).as("server %d has no role", sid).isFalse();
                LockSupport.parkNanos(10_000_000);
            }
        });
        for (Line line : lines.values()) {
            try (WireClient client = WireClient.open(line.client)) {
                assertThat(client.create("/" + writes++, 0)).isZero();
                assertThat(client.get("/zookeeper/config")).startsWith(members());
            }
        }
    }

    private int leader() {
        return lines.keySet().stream()
                .filter(sid -> mode(sid).equals("leader"))
                .findFirst()
                .orElseThrow();
    }

    private String mode(int sid) {
        try (WireClient client = new WireClient(lines.get(sid).client)) {
            client.send("srvr");
            return client.readAll().replaceFirst("(?s).*Mode: (\\w+).*", "$1");
        } catch (IOException e) {
            return "";
        }
    }
}
