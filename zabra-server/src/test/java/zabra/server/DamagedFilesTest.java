package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;
import zabra.server.config.ConfigReader;
import zabra.storage.DirectoryLock;
import zabra.storage.StorageException;

/** Real servers whose files have flipped bits, or whose log is lost. */
@Tag("slow")
@Timeout(120)
final class DamagedFilesTest {
    @TempDir private Path directory;
    private final Map<Integer, ZabraServer> servers = new TreeMap<>();
    private final List<String> settings =
            new ArrayList<>(
                    List.of(
                            "tickTime=500",
                            "initLimit=20",
                            "syncLimit=20",
                            "preAllocSize=64",
                            "admin.enableServer=false",
                            "4lw.commands.whitelist=*",
                            "db.autocreate=agreed"));
    private List<Integer> ports;

    @AfterEach
    void stop() {
        servers.values().forEach(ZabraServer::close);
    }

    @ParameterizedTest
    @CsvSource({"1, log., 3", "3, snapshot., 3", "4, log., 4"})
    void aDamagedMemberCopiesTheStateOfTheLeader(int sid, String prefix, int count)
            throws Exception {
        begin(count);
        servers.get(sid).close();
        flip(sid, prefix);
        Map<String, String> before = files(sid, prefix);

        start(sid);

        assertHasData(sid);
        assertThat(files(sid, "damaged-1." + prefix).values())
                .containsExactlyElementsOf(before.values());
        assertThat(metric(sid, "set_aside_files")).isPositive();
        assertThat(metric(sid, "damage_unrepaired")).isZero();
        servers.get(sid).close();
        start(sid);
        assertHasData(sid);
        assertThat(files(sid, "damaged-2.")).isEmpty();
    }

    @Test
    void withoutALeaderDamagedMembersWaitAndChangeNothing() throws Exception {
        begin(3);
        stop();
        flip(1, "log.");
        flip(2, "log.");
        List<Map<String, String>> before = List.of(files(1, ""), files(2, ""));
        Path kept = Files.move(data(3), directory.resolve("kept"));

        for (int sid = 1; sid <= 3; sid++) {
            start(sid);
        }
        awaitAnotherNewEnsemble();

        for (int sid = 1; sid <= 3; sid++) {
            assertThat(word(sid, "srvr")).contains("not currently serving");
        }
        stop();
        assertThat(List.of(files(1, ""), files(2, ""))).isEqualTo(before);
        assertThat(files(3, "snapshot.")).as("a new database").isEmpty();

        Files.move(data(3), directory.resolve("empty"));
        Files.move(kept, data(3));
        flip(2, "log.");
        for (int sid = 1; sid <= 3; sid++) {
            start(sid);
        }
        assertHasData(1);
    }

    /** Empty servers that start later show that there was time to begin a new ensemble. */
    private void awaitAnotherNewEnsemble() throws Exception {
        List<String> own = new ArrayList<>(settings);
        own.removeIf(line -> line.startsWith("server."));
        own.addAll(List.of(line(5), line(6)));
        start(5, own);
        start(6, own);
        awaitServing(5);
        awaitServing(6);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aServerThatNoQuorumCanRepairDoesNotStart(int count) throws Exception {
        begin(count);
        stop();
        flip(1, "log.");
        assertThatThrownBy(() -> start(1))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("Nothing was changed");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void withoutAgreedOneOfTwoVotersCopiesTheDataAfterItsFilesAreMovedAside(int sid)
            throws Exception {
        settings.remove("db.autocreate=agreed");
        begin(2);
        servers.get(sid).close();
        flip(sid, "log.");
        assertThatThrownBy(() -> start(sid)).hasMessageContaining("data directory aside");

        Files.move(data(sid), directory.resolve("aside"));
        start(sid);

        assertHasData(1);
        assertHasData(2);
    }

    @ParameterizedTest
    @CsvSource({"1, log.", "3, log.", "3, snapshot."})
    void damageAtRestIsCoveredOnAllServersAtOnce(int count, String prefix) throws Exception {
        settings.add("scrub.interval=50ms");
        begin(count);
        for (int sid : servers.keySet()) {
            await(() -> metric(sid, "scrub_passes_count") > 0);
            assertThat(metric(sid, "damaged_files")).isZero();
            flip(sid, prefix);
            await(() -> metric(sid, "damaged_files") > 0);
            assertThat(metric(sid, "damage_unrepaired")).isZero();
        }

        stop();

        for (int sid = 1; sid <= count; sid++) {
            start(sid);
        }
        for (int sid : servers.keySet()) {
            assertHasData(sid);
            assertThat(files(sid, "damaged-")).isEmpty();
        }
    }

    @Test
    void aMemberWithoutItsLogVotesOnlyAfterItHasCopiedTheState() throws Exception {
        begin(3);
        stop();
        loseLog(3);
        // The second start finds the same facts.
        for (int i = 0; i < 2; i++) {
            servers.get(3).close();
            start(3);
            await(() -> word(3, "safe").contains("because its transaction log is missing"));
            assertThat(word(3, "safe")).contains("server-log-missing");
        }
        start(1);
        await(() -> word(1, "safe").contains("it does not vote"));
        assertThat(word(1, "isro")).isNotEqualTo("rw");

        start(2);
        assertHasData(3);
        assertThat(word(3, "safe")).doesNotContain("server-log-");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void ifNoServerHasItsLogTheAdviceLetsThemGoOn(int count) throws Exception {
        begin(count);
        stop();
        for (int sid = 1; sid <= count; sid++) {
            loseLog(sid);
        }
        if (count == 1) {
            assertThatThrownBy(() -> start(1))
                    .hasMessageContaining("delete " + data(1).resolve("newestLog"));
        }
        for (int sid = 1; sid <= count; sid++) {
            Files.delete(data(sid).resolve("newestLog"));
            start(sid);
        }
        awaitServing(1);
    }

    @Test
    void withoutAgreedTheStatusReportsALostLogUntilTheOperatorHasLooked() throws Exception {
        settings.remove("db.autocreate=agreed");
        begin(1);
        stop();
        loseLog(1);
        for (int i = 0; i < 2; i++) {
            stop();
            start(1);
            awaitServing(1);
            await(() -> word(1, "safe").contains("server-log-lost"));
        }
        Files.delete(data(1).resolve("lostLog"));
        await(() -> !word(1, "safe").contains("server-log-lost"));
    }

    @Test
    void anOldLogThatComesBackIsNotReplayedOnAnotherHistory() throws Exception {
        settings.remove("db.autocreate=agreed");
        begin(1);
        stop();
        Path old = Files.move(data(1).resolve("log.1"), directory.resolve("old"));
        start(1);
        try (WireClient client = WireClient.open(ports.getFirst())) {
            assertThat(client.create("/other", "data")).isZero();
        }
        stop();
        // This start writes a snapshot of the new history.
        start(1);
        stop();
        Files.move(old, data(1).resolve("log.1"), StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> start(1)).hasMessageContaining("Keep both logs");
    }

    private void loseLog(int sid) throws IOException {
        for (String name : files(sid, "log.").keySet()) {
            Files.delete(data(sid).resolve(name));
        }
    }

    /** Starts up to three voters and an observer, and writes some znodes. */
    private void begin(int count) throws Exception {
        ports = OwnPorts.next(18);
        for (int sid = 1; count > 1 && sid <= count; sid++) {
            settings.add(line(sid));
        }
        for (int sid = 1; sid <= count; sid++) {
            start(sid);
        }
        for (int sid : servers.keySet()) {
            awaitServing(sid);
        }
        try (WireClient client = WireClient.open(ports.getFirst())) {
            for (int i = 0; i < 20; i++) {
                assertThat(client.create("/" + i, "data")).isZero();
            }
        }
        for (int sid : servers.keySet()) {
            assertHasData(sid);
        }
    }

    private String line(int sid) {
        return "server.%d=127.0.0.1:%d:%d%s"
                .formatted(
                        sid, ports.get(sid + 5), ports.get(sid + 11), sid == 4 ? ":observer" : "");
    }

    private Path data(int sid) {
        return directory.resolve(sid + "/version-2");
    }

    private void start(int sid) throws Exception {
        start(sid, settings);
    }

    private void start(int sid, List<String> lines) throws Exception {
        Path home = Files.createDirectories(data(sid).getParent());
        Files.writeString(home.resolve("myid"), sid + "\n");
        servers.put(
                sid,
                ZabraServer.start(
                        ConfigReader.of(Map.of(), new Properties())
                                .read(
                                        Files.write(home.resolve("zoo.cfg"), lines),
                                        List.of(
                                                "dataDir=" + home,
                                                "clientPort=" + ports.get(sid - 1)))
                                .config()));
    }

    private void assertHasData(int sid) throws Exception {
        awaitServing(sid);
        try (WireClient client = WireClient.open(ports.get(sid - 1))) {
            assertThat(client.get("/19")).isEqualTo("data");
        }
    }

    /** The content of the files with this prefix, without the lock. */
    private Map<String, String> files(int sid, String prefix) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(data(sid), prefix + "*")) {
            for (Path file : files) {
                if (!file.endsWith(DirectoryLock.NAME)) {
                    found.put(
                            file.getFileName().toString(),
                            Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
        }
        return found;
    }

    /** A second call undoes the first. */
    private void flip(int sid, String prefix) throws IOException {
        Map<String, String> files = files(sid, prefix);
        assertThat(files).isNotEmpty();
        for (String name : files.keySet()) {
            try (RandomAccessFile file =
                    new RandomAccessFile(data(sid).resolve(name).toFile(), "rw")) {
                file.seek(50);
                int old = file.read();
                file.seek(50);
                file.write(old ^ 1);
            }
        }
    }

    private String word(int sid, String word) throws IOException {
        try (WireClient client = new WireClient(ports.get(sid - 1))) {
            client.send(word);
            return client.readAll();
        }
    }

    private long metric(int sid, String name) throws IOException {
        return Long.parseLong(
                word(sid, "mntr").replaceFirst("(?s).*zk_" + name + "\t(\\d+).*", "$1"));
    }

    private void awaitServing(int sid) throws Exception {
        await(() -> word(sid, "isro").equals("rw"));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(10_000_000);
        }
    }
}
