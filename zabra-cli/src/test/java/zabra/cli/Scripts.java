package zabra.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Copies the real scripts into the installation of a test. */
final class Scripts {
    /** Where the scripts find their programs. The property can name another Bash, or BusyBox. */
    static final String PATH = System.getProperty("scripts.path", "/usr/bin:/bin");

    private Scripts() {}

    /** Copies these scripts of {@code bin}, and the files that they read. */
    static void install(Path home, String... names) throws IOException {
        Path launcher = Files.createDirectories(home.resolve("bin/launcher"));
        try (Stream<Path> parts = Files.list(Path.of("../bin/launcher"))) {
            for (Path part : parts.toList()) {
                Files.copy(part, launcher.resolve(part.getFileName()));
            }
        }
        for (String name : names) {
            Files.copy(Path.of("../bin", name), home.resolve("bin").resolve(name));
        }
    }
}
