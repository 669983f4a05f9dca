package zabra.server.serving.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgramFilesTest {
    @TempDir private Path home;
    private ProgramFiles atStart;

    @BeforeEach
    void install() throws IOException {
        for (String name : List.of("lib/a.jar", "jdk/lib/modules", "etc/java.security", "own")) {
            write(name, "first");
        }
        // Debian's JDK links its configuration to /etc.
        Files.createDirectories(home.resolve("jdk/conf"));
        Files.createSymbolicLink(home.resolve("jdk/conf/security"), home.resolve("etc"));
        atStart = read();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), text);
    }

    private ProgramFiles read() {
        return ProgramFiles.read(
                home.resolve("jdk"),
                List.of(home.resolve("lib/a.jar"), home.resolve("conf")),
                Stream.of(home.resolve("own")));
    }

    @ParameterizedTest
    @CsvSource({
        "lib/a.jar, lib/a.jar",
        "lib/new.jar, lib/new.jar",
        "jdk/lib/modules, jdk/lib/modules",
        "jdk/lib/tzdb.dat, jdk/lib/tzdb.dat",
        "etc/java.security, jdk/conf/security/java.security",
        "jdk/conf/new.properties, jdk/conf/new.properties",
        "own, own"
    })
    void aChangedOrNewFileCounts(String written, String named) throws IOException {
        write(written, "second");
        assertThat(read().changesSince(atStart))
                .containsExactly(home.resolve(named) + " has changed");
    }

    @Test
    void aRemovedJarCounts() throws IOException {
        Files.delete(home.resolve("lib/a.jar"));
        assertThat(read().changesSince(atStart))
                .containsExactly(home.resolve("lib/a.jar") + " has vanished");
    }

    @Test
    void aNewCacheAndARewrittenConfigurationDoNotCount() throws IOException {
        write("lib/zabra.aot", "classes");
        write("conf/zoo.cfg", "tickTime=1");
        Files.setLastModifiedTime(write("etc/java.security", "first"), FileTime.fromMillis(0));
        assertThat(read()).isEqualTo(atStart);
    }

    @ParameterizedTest
    @CsvSource({"first, true, 0", "other, true, 1", "first, false, 1"})
    void aJarWithANewTimeCountsUnlessItsContentIsKnownToStay(
            String content, boolean seenBefore, int changes) throws IOException {
        CopiedJars copies = new CopiedJars(atStart);
        if (seenBefore) {
            assertThat(copies.ignoreIn(read())).isEqualTo(atStart);
        }
        Files.setLastModifiedTime(write("lib/a.jar", content), FileTime.fromMillis(0));
        assertThat(copies.ignoreIn(read()).changesSince(atStart)).hasSize(changes);
    }
}
