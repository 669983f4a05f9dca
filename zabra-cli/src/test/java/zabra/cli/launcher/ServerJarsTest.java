package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.tools.aot.JarStamp;

final class ServerJarsTest {
    @Test
    void theInstalledJarsAreWhole() {
        assertThat(ServerJars.findDamaged()).isEmpty();
    }

    /** So each listed class lies in the jar with that name, and in no other. */
    @Test
    void eachJarIsMissedByItsName() throws IOException {
        for (ServerJars.Jar jar : ServerJars.NEEDED) {
            List<URL> others = new ArrayList<>();
            for (var entry : JarStamp.classPath()) {
                if (!isOf(jar, entry.toPath().toAbsolutePath())) {
                    others.add(entry.toURI().toURL());
                }
            }
            try (URLClassLoader loader = new URLClassLoader(others.toArray(URL[]::new), null)) {
                assertThat(ServerJars.findMissing(loader).orElseThrow())
                        .startsWith("The jar " + jar.name() + " is");
            }
        }
    }

    /** Maven gives a module of this build as a jar, or as a directory of classes. */
    private static boolean isOf(ServerJars.Jar jar, Path entry) {
        return entry.endsWith(Path.of(jar.name(), "target", "classes"))
                || entry.getFileName().toString().matches(jar.name() + "-\\d.*\\.jar");
    }

    @ParameterizedTest
    @CsvSource({"lib, true", "other, false"})
    void aSecondVersionCountsOnlyBesideTheFirst(String place, boolean refused, @TempDir Path home)
            throws IOException {
        URL[] jars = {
            write(home.resolve("lib/all.jar"), ServerJars.NEEDED),
            write(home.resolve(place).resolve("old.jar"), ServerJars.NEEDED.subList(0, 1))
        };
        try (URLClassLoader loader = new URLClassLoader(jars, null)) {
            assertThat(ServerJars.findDamaged(loader, List.of()).stream())
                    .hasSize(refused ? 1 : 0)
                    .allMatch(text -> text.contains("all.jar and old.jar have the class"));
        }
    }

    private static URL write(Path file, List<ServerJars.Jar> content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (ServerJars.Jar jar : content) {
                zip.putNextEntry(new ZipEntry(jar.className().replace('.', '/') + ".class"));
            }
        }
        return file.toUri().toURL();
    }
}
