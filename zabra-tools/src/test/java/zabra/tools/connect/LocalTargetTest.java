package zabra.tools.connect;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.SocketFile;
import zabra.server.serving.ports.LocalAccess;
import zabra.tools.data.DataLocation;

/** Containers that share /tmp, and have the same path for their volumes, want one socket's name. */
@Timeout(60)
final class LocalTargetTest {
    private static final String WORDS = "4lw.commands.whitelist=conf";

    @TempDir Path home;
    private Path data;
    private Path shared;

    @BeforeEach
    void makeDirectory() throws IOException {
        data = Files.createDirectory(home.resolve("own"));
        shared = places(data).getFirst();
    }

    @AfterEach
    void removeSocket() throws IOException {
        Files.deleteIfExists(shared);
    }

    private static List<Path> places(Path directory) throws IOException {
        return LocalAccess.places(LocalAccess.TEMPORARY, directory);
    }

    private LocalTarget find() throws IOException {
        return LocalTarget.of(new DataLocation(data, null));
    }

    /** The server of another directory, which takes the name of this directory's socket. */
    private TestServer neighbour() throws Exception {
        Path other = home.resolve("other");
        TestServer server = TestServer.start(other, WORDS);
        Files.move(places(other).getFirst(), shared, REPLACE_EXISTING);
        // The server would otherwise close the socket that it has lost.
        Files.createLink(places(other).getFirst(), shared);
        return server;
    }

    @Test
    void aServerLeavesTheSocketOfAnotherAloneAndIsStillFound() throws Exception {
        try (TestServer _ = neighbour()) {
            SocketFile theirs = SocketFile.at(shared).orElseThrow();
            try (TestServer _ = TestServer.start(data, WORDS)) {
                assertThat(find().ask("conf")).contains("dataDir=" + data);
            }
            assertThat(theirs.isInPlace()).isTrue();
            assertThat(places(data).getLast()).doesNotExist();
            assertThatThrownBy(this::find).hasMessageContaining("no Zabra server");
        }
    }

    @Test
    void aCommandRefusesTheServerOfAnotherDirectory() throws Exception {
        try (TestServer _ = TestServer.start(data, "local.access=false");
                TestServer _ = neighbour()) {
            assertThatThrownBy(this::find).hasMessageContaining("belongs to another server");
        }
    }

    @Test
    void aSocketThatIsReplacedLaterNeedsANewProofAndOutlivesTheFirstServer() throws Exception {
        try (TestServer own = TestServer.start(data, WORDS)) {
            LocalTarget target = find();
            try (TestServer _ = neighbour()) {
                assertThatThrownBy(() -> target.ask("conf"))
                        .hasMessageContaining("belongs to another server");
                own.server().close();
                assertThat(shared).exists();
            }
        }
    }

    @Test
    @Tag("slow")
    void aServerMakesADeletedSocketAgain() throws Exception {
        try (TestServer _ = TestServer.start(data, WORDS)) {
            LocalTarget target = find();
            Files.delete(shared);
            while (SocketFile.at(shared).equals(Optional.empty())) {
                LockSupport.parkNanos(10_000_000);
            }
            assertThat(target.ask("conf")).contains("dataDir=" + data);
        }
        assertThat(shared).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aSocketKeepsItsPlaceAfterTouch() throws Exception {
        try (TestServer _ = TestServer.start(data, WORDS)) {
            Path second = places(data).getLast();
            // Java would open the file to set its time, and a socket cannot be opened.
            Process touch = new ProcessBuilder("touch", "-t", "200101010000", "" + shared).start();
            assertThat(touch.waitFor()).isZero();
            Optional<SocketFile> touched = SocketFile.at(shared);
            while (!Files.exists(second)
                    && (SocketFile.at(shared).equals(touched) || !Files.exists(shared))) {
                LockSupport.parkNanos(10_000_000);
            }
            assertThat(second).doesNotExist();
            assertThat(find().ask("conf")).contains("dataDir=" + data);
        }
        assertThat(shared).doesNotExist();
    }
}
