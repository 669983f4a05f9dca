package zabra.tools.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JarStampTest {
    @TempDir private Path directory;
    private Path cache;
    private File a;
    private File b;

    @BeforeEach
    void train() throws IOException {
        a = jar("lib/a.jar", "first");
        b = jar("lib/b.jar", "second");
        cache = Files.writeString(directory.resolve("cache"), "classes");
        JarStamp stamp = JarStamp.ofInstallation(List.of(a, b, a, jar("own/c.jar", "the user's")));
        Files.write(cache, stamp.bytes(), StandardOpenOption.APPEND);
    }

    private File jar(String name, String content) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        File jar = Files.writeString(file, content).toFile();
        assertThat(jar.setLastModified(1_000)).isTrue();
        return jar;
    }

    private boolean isStale(File... classPath) {
        return JarStamp.isOfOtherJars(cache, true, List.of(classPath));
    }

    @Test
    void theSameJarsFitInAnyDirectoryAndBeforeFurtherEntries() throws IOException {
        assertThat(isStale(a, b)).isFalse();
        assertThat(isStale(jar("app/a.jar", "first"), b, directory.toFile())).isFalse();
    }

    @Test
    void otherContentDoesNotFitEvenWithTheSameSizeAndTime() throws IOException {
        assertThat(isStale(a, jar("lib/b.jar", "Second"))).isTrue();
    }

    @Test
    void onlyAStampThatFitsProvesThatJarsAreUnchanged() throws IOException {
        List<File> classPath = List.of(a, b, jar("own/c.jar", "the user's"));
        assertThat(JarStamp.unchangedJars(cache, classPath)).containsExactly(a, b);
        jar("lib/b.jar", "Second");
        assertThat(JarStamp.unchangedJars(cache, classPath)).isEmpty();
        Files.writeString(cache, "no stamp");
        assertThat(JarStamp.unchangedJars(cache, classPath)).isEmpty();
    }

    @Test
    void aMissingOrMovedFileDoesNotFit() throws IOException {
        assertThat(isStale(a)).isTrue();
        assertThat(isStale(b, a)).isTrue();
        assertThat(isStale(a, new File(b + ".gone"))).isTrue();
        Files.delete(cache);
        assertThat(isStale(a, b)).isTrue();
    }

    @Test
    void aUsersCacheMustBeNewerThanTheJarsButThatOfTheJdkNeedNot() throws IOException {
        Files.writeString(cache, "no stamp");
        assertThat(isStale(a, b)).isFalse();
        assertThat(b.setLastModified(cache.toFile().lastModified() + 2_000)).isTrue();
        assertThat(isStale(a, b)).isTrue();
        assertThat(JarStamp.isOfOtherJars(cache, false, List.of(a, b))).isFalse();
    }
}
