package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.server.config.ConfigReader;
import zabra.storage.DirectoryLock;

/** Real servers in this JVM, with a zoo.cfg that has only keys of ZooKeeper. */
abstract class RealMembers {
    @TempDir Path directory;
    final Map<Integer, ZabraServer> servers = new TreeMap<>();
    final List<String> settings =
            new ArrayList<>(
                    List.of(
                            "tickTime=500",
                            "initLimit=20",
                            "syncLimit=20",
                            "preAllocSize=64",
                            "admin.enableServer=false",
                            "4lw.commands.whitelist=*"));
    List<Integer> ports;

    @BeforeEach
    void takePorts() throws IOException {
        ports = OwnPorts.next(18);
    }

    @AfterEach
    void stop() {
        servers.values().forEach(ZabraServer::close);
    }

    void loseLog(int sid) throws IOException {
        for (String name : files(sid, "log.").keySet()) {
            Files.delete(data(sid).resolve(name));
        }
    }

    /** Starts up to three voters and an observer, and writes some znodes. */
    void begin(int count) throws Exception {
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

    String line(int sid) {
        return "server.%d=127.0.0.1:%d:%d%s"
                .formatted(
                        sid, ports.get(sid + 5), ports.get(sid + 11), sid == 4 ? ":observer" : "");
    }

    Path data(int sid) {
        return directory.resolve(sid + "/version-2");
    }

    void start(int sid) throws Exception {
        start(sid, settings);
    }

    void start(int sid, List<String> lines) throws Exception {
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

    void assertHasData(int sid) throws Exception {
        awaitServing(sid);
        try (WireClient client = WireClient.open(ports.get(sid - 1))) {
            assertThat(client.get("/19")).isEqualTo("data");
        }
    }

    /** The content of the files with this prefix, without the lock. */
    Map<String, String> files(int sid, String prefix) throws IOException {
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
    void flip(int sid, String prefix) throws IOException {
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

    String word(int sid, String word) throws IOException {
        try (WireClient client = new WireClient(ports.get(sid - 1))) {
            client.send(word);
            return client.readAll();
        }
    }

    long metric(int sid, String name) throws IOException {
        return Long.parseLong(
                word(sid, "mntr").replaceFirst("(?s).*zk_" + name + "\t(\\d+).*", "$1"));
    }

    void awaitServing(int sid) throws Exception {
        await(() -> word(sid, "isro").equals("rw"));
    }

    static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(10_000_000);
        }
    }
}
