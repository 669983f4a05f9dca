package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;

/** One server for a class of undo tests, and a separate subtree for each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class UndoFixture {
    static final String AS_ANN = " LIVE --auth digest:ann:secret";

    Path home;
    UndoServer server;
    ZabraClient app;
    String root;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        server = new UndoServer(home);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void nameTheSubtree(TestInfo test) throws InterruptedException {
        root = "/" + test.getTestMethod().orElseThrow().getName();
        app = server.connect();
    }

    /** Creates znodes below the root. Each has its name as its data. */
    void create(ZabraClient client, String... names) throws InterruptedException {
        for (String name : names) {
            client.create(root + name, name.getBytes(UTF_8)).await();
        }
    }

    void delete(ZabraClient client, String... names) throws InterruptedException {
        for (String name : names) {
            client.delete(root + name, -1).await();
        }
    }

    void set(ZabraClient client, String name, String data) throws InterruptedException {
        client.set(root + name, data.getBytes(UTF_8), -1).await();
    }

    /** Returns the name below the root. */
    String next(String parent) throws InterruptedException {
        return app.create(root + parent + "/n", null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN)
                .await()
                .path()
                .substring(root.length());
    }

    /** {@code @} is the root. */
    Run run(int code, String line) {
        return server.run(code, line.replace("@", root));
    }

    Run undo(int code, String options) {
        return run(code, ("undo @ ~/zoo.cfg --yes " + options).strip());
    }

    void deleteAll() {
        run(0, "shell --local ~/zoo.cfg deleteall @");
    }

    List<String> names() throws InterruptedException {
        return server.tree(root).keySet().stream()
                .map(path -> path.substring(root.length()))
                .toList();
    }

    String data(String name) throws InterruptedException {
        return server.value(root + name).data();
    }

    /** Deletes each znode in a session of its own. */
    void loop(List<String> names) throws InterruptedException {
        for (String name : names) {
            try (ZabraClient command = server.connect()) {
                delete(command, name);
            }
        }
    }
}
