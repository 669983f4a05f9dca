package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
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
}
