package zabra.deploy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;

/**
 * The scripts of the image that takes the place of others, installed below a directory as they are
 * in the image, with a {@code zabra} that only tells how it was started.
 */
final class EntryPoints {
    /** What the server would see of the environment. */
    private static final String TELL =
            """
            #!/usr/bin/env bash
            echo "started: $*"
            for name in JVMFLAGS SERVER_JVMFLAGS ZK_SERVER_HEAP ZOO_LOG_DIR ZOOCFGDIR; do
                echo "$name=${!name:-}"
            done
            """;

    private final Path root;
    private final Map<String, String> environment = new TreeMap<>();

    /** What a script said, on both streams, and how it ended. */
    record Outcome(int code, String said) {}

    /** Skips the test on a machine that cannot run the scripts. */
    EntryPoints(Path root) throws IOException, InterruptedException {
        assumeTrue(OS.LINUX.isCurrentOs(), "the image's scripts need Linux");
        this.root = root;
        Path image = Deploy.path("image/root");
        try (Stream<Path> files = Files.walk(image)) {
            for (Path file : files.toList()) {
                Path target = root.resolve(image.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
        Path launcher = Files.createDirectories(root.resolve("app/bin/launcher"));
        try (Stream<Path> parts = Files.list(Deploy.path("../bin/launcher"))) {
            for (Path part : parts.toList()) {
                Files.copy(part, launcher.resolve(part.getFileName()));
            }
        }
        for (String script : List.of("zkServer.sh", "zkEnv.sh")) {
            Files.copy(Deploy.path("../bin/" + script), root.resolve("app/bin/" + script));
        }
        program("zabra", TELL);
        program("id", "#!/bin/sh\necho 1000\n");
        program(
                "hostname",
                "#!/bin/sh\n[ $1 = -d ] && echo zk-hs.default.svc.cluster.local || echo zk-2\n");
        environment.put("PATH", root.resolve("app/bin") + ":/usr/bin:/bin");
        program("bash-version", "#!/usr/bin/env bash\necho $BASH_VERSINFO\n");
        int bash = Integer.parseInt(run("app/bin/bash-version").said().strip());
        assumeTrue(bash >= 4, "the image's scripts need Bash 4 or newer, and this is Bash " + bash);
    }

    /** Puts a program before those of this machine. */
    void program(String name, String text) throws IOException {
        Path file = root.resolve("app/bin").resolve(name);
        Files.writeString(file, text);
        if (!file.toFile().setExecutable(true)) {
            throw new IOException(file + " cannot be made executable");
        }
    }

    EntryPoints with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    Path path(String name) {
        return root.resolve(name);
    }

    /** Runs a script, by its path in the image. */
    Outcome run(String script, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(path(script).toString())
                        .directory(root.toFile())
                        .redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said);
    }

    /** The keys of a {@code zoo.cfg}. */
    Properties keys(String config) throws IOException {
        Properties keys = new Properties();
        try (InputStream file = Files.newInputStream(path(config))) {
            keys.load(file);
        }
        return keys;
    }

    /** What the server makes of it. */
    LoadedConfig load(String config) throws Exception {
        return ConfigReader.of(Map.of("ZABRA_SET_CONFIG_STRICT", "false"), new Properties())
                .read(path(config), List.of());
    }

    /** Lines of two columns, with {@code |} between them. */
    static Map<String, String> table(String text) {
        Map<String, String> rows = new TreeMap<>();
        text.lines()
                .map(line -> line.split("\\|", 2))
                .forEach(row -> rows.put(row[0].strip(), row[1].strip()));
        return rows;
    }
}
