package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.client.ZabraClient;
import zabra.interop.server.ServerKind;
import zabra.tools.connect.ClientSettings;

/** Follows "A running ensemble" from open to secure, and kills the leader after each step. */
final class SecuringPageTest extends ThreeServers {
    private static final String PAGE = "security.md";
    private static final String FILE = "/\\S*zoo.cfg";

    private final Map<Integer, Process> servers = new TreeMap<>();
    private final List<String> written = new ArrayList<>();

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void threeRestartsAndTwoReloadsLeaveNoSecurityWarning() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            servers.put(sid, spawn(sid, ServerKind.ZABRA));
        }
        for (int sid = 1; sid <= 3; sid++) {
            create(sid, "/open" + sid);
        }
        ShownOutput.of(PAGE, "certificates")
                .varying("(?<=server-\\d: ).*", "until .*")
                .check(type("certificates"));
        String lines =
                Files.readString(Path.of("../../docs", PAGE))
                        .replaceFirst("(?s).*?```properties\n(.*?)```.*", "$1");
        for (int sid = 1; sid <= 3; sid++) {
            Files.writeString(
                    place(sid).resolve("zoo.cfg"),
                    lines.replace("/etc/zookeeper/tls", place(1) + "/certs/server-" + sid),
                    StandardOpenOption.APPEND);
            restart(sid);
        }
        killLeader();
        replace("sslQuorum=false", "sslQuorum=true");
        ShownOutput.of(PAGE, "servers").varying(FILE).check(type("servers"));
        killLeader();
        replace("client.portUnification=true\nportUnification=true", "");
        try (ZabraClient forgotten = client(1)) {
            forgotten.sync("/").await();
            ShownOutput.of(PAGE, "rehearsal")
                    .varying(FILE, "\\d+\\.\\d+\\.\\d+\\.\\d+")
                    .check(type("rehearsal"));
        }
        onEach("zabra reload zoo.cfg --all --yes", 1);
        killLeader();
        assertThat(onEach("zabra status zoo.cfg || true", 1))
                .contains("Only clients with a login or a certificate")
                .doesNotContain(
                        "tls-off",
                        "tree-open",
                        "administrator-none",
                        "join-open",
                        "restart-differs");
        onEach(
                "printf 'maxClientCnxns=200\\nsyncLimit=12\\n' >>zoo.cfg; sed -i.old"
                        + " /syncLimit=10/d zoo.cfg",
                1);
        ShownOutput.of("reload.md", "reload")
                .varying(FILE)
                .check(onEach("zabra reload zoo.cfg", 1));
    }

    private String type(String label) throws Exception {
        return onEach(MarkedBlock.commands(PAGE, label), 1);
    }

    private void replace(String lines, String others) throws IOException {
        for (int sid = 1; sid <= 3; sid++) {
            Path file = place(sid).resolve("zoo.cfg");
            Files.writeString(file, Files.readString(file).replace(lines, others));
        }
    }

    private Sockets sockets() throws IOException {
        return ClientSettings.read(place(1).resolve("certs/kafka"), null).sockets();
    }

    /** Kills and starts a server, which must then have every acknowledged write. */
    private void restart(int sid) throws Exception {
        kill(servers.get(sid));
        servers.put(sid, spawn(sid, ServerKind.ZABRA));
        try (ZabraClient client =
                ZabraClient.to(address(sid)).sockets(sockets()).connectionWait(TIMEOUT).connect()) {
            written.add("write" + written.size());
            client.create("/" + written.getLast(), null).await();
            assertThat(client.children("/").await().names()).containsAll(written).contains("open1");
        }
    }

    private void killLeader() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            if (FourLetterWord.ask(
                            ConnectString.parse(address(sid)).servers().getFirst(),
                            "srvr",
                            60_000,
                            sockets())
                    .contains("Mode: leader")) {
                restart(sid);
                return;
            }
        }
        throw new AssertionError("no server leads");
    }
}
