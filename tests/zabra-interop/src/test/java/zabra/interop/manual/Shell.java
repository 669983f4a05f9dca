package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;

/**
 * Types what a page of the manual tells its readers to type. The commands that it calls are on this
 * class path: {@code zabra}, and those of ZooKeeper and of others that the page needs.
 */
public final class Shell {
    private static final String BEGIN =
            """
            set -euo pipefail
            cd "$1"
            PATH=$2:$PATH
            """;

    private final Path home;
    private final Path commands;

    /**
     * @param home a directory for the commands and what they say
     * @param properties of each Java machine that is started
     */
    public Shell(Path home, Map<String, String> properties) throws IOException {
        this.home = home;
        commands = Files.createDirectories(home.resolve("bin"));
        install("zabra", "exec " + java(properties) + " zabra.cli.Main \"$@\"");
        install(
                "zkServer.sh",
                """
                # The real script looks for a bare name in its own directory conf.
                [[ $2 == */* ]] || exit 1
                case $1 in
                start)
                    nohup SERVER "$2" >>zookeeper.log 2>&1 </dev/null &
                    echo $! >zookeeper.pid
                    ;;
                stop)
                    kill "$(cat zookeeper.pid)"
                    while kill -0 "$(cat zookeeper.pid)" 2>/dev/null; do sleep 0.1; done
                    ;;
                esac\
                """
                        .replace("SERVER", java(ServerKind.REFERENCE.mainClass(), properties)));
    }

    /** Adds a command, or replaces one. */
    private void install(String name, String script) throws IOException {
        Path file = commands.resolve(name);
        Files.writeString(file, "#!/usr/bin/env bash\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /** A command line that runs the main class behind it. */
    static String java(Map<String, String> properties) {
        return java("", properties);
    }

    private static String java(String mainClass, Map<String, String> properties) {
        return JavaCommand.of(mainClass, properties, 200, List.of()).stream()
                .filter(word -> !word.isEmpty())
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" "));
    }

    /** Types commands in a directory, and says what they printed; all of them must succeed. */
    public String type(Path place, String typed) throws IOException, InterruptedException {
        Path script = Files.writeString(home.resolve("script"), BEGIN + typed);
        Path output = home.resolve("output");
        Process shell =
                new ProcessBuilder("bash", script.toString(), place.toString(), commands.toString())
                        .redirectErrorStream(true)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectOutput(output.toFile())
                        .start();
        int status = shell.waitFor();
        String said = Files.readString(output);
        assertThat(status).as(typed + "\n" + said).isZero();
        return said;
    }

    /** The commands of a page behind each mark {@code <!-- test: LABEL -->}, joined. */
    public static Map<String, String> commands(String page) throws IOException {
        return MarkedBlock.of(page, "sh").stream()
                .collect(
                        Collectors.toMap(
                                MarkedBlock::label, MarkedBlock::commands, String::concat));
    }
}
