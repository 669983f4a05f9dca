package zabra.server.serving.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.storage.FileSystemDisk;

/**
 * Tests the files without which a JVM with these flags does not start. A check cannot give such
 * flags to its own JVM, because a running server uses the files. The server tests its own flags.
 */
public final class JvmFiles {

    private static final Pattern AGENT =
            Pattern.compile("(-javaagent|-agentpath):([^=]*)(?:=(.*))?");
    private static final Pattern AGENT_YAML = Pattern.compile("(?:^|[=:])([^=:,]+\\.ya?ml)$");
    private static final Pattern NO_FILE = Pattern.compile("://|classpath:");
    private static final Pattern READ = Pattern.compile("(-XX:Flags|-XX:VMOptionsFile)=(.*)");
    private static final Pattern LOG =
            Pattern.compile("-Xlog(?:gc|:(?!async)[^:]*):(?:file=)?\"?([^:\"]+).*");

    /** The scripts create the directories that these variables name. */
    private static final List<String> LOG_DIRECTORIES =
            List.of("ZOO_LOG_DIR", "ZABRA_DEFAULT_LOG_DIR");

    /**
     * @param text names no option of an agent, which may be a password
     * @param ofThisUser whether another user may not have this problem
     */
    public record Problem(String text, boolean ofThisUser) {}

    /** bin/zabra puts the flags that it keeps from the JVM of a check into this variable. */
    private static final String KEPT_FLAGS = "ZABRA_CHECK_FLAGS";

    private JvmFiles() {}

    /** Whether {@link #ofCheck} reads this variable, which has the form NAME=VALUE. */
    static boolean reads(String variable) {
        String name = variable.split("=", 2)[0];
        return name.equals(KEPT_FLAGS) || LOG_DIRECTORIES.contains(name);
    }

    /** For the flags that bin/zabra has kept from the JVM of a check. */
    public static List<Problem> ofCheck(Map<String, String> environment) {
        return problems(keptFromCheck(environment), environment);
    }

    static List<String> keptFromCheck(Map<String, String> environment) {
        return environment.getOrDefault(KEPT_FLAGS, "").lines().toList();
    }

    /** The files of the agents among these flags. */
    static Stream<String> agents(List<String> flags) {
        return flags.stream()
                .map(AGENT::matcher)
                .filter(Matcher::matches)
                .map(agent -> agent.group(2));
    }

    /** The files of the agents among these flags, and the YAML files that their options name. */
    public static Stream<Path> ofAgents(List<String> flags) {
        return flags.stream()
                .map(AGENT::matcher)
                .filter(Matcher::matches)
                .flatMap(agent -> Stream.concat(Stream.of(agent.group(2)), yamlFiles(agent)))
                .flatMap(ProgramFiles::path);
    }

    private static Stream<String> yamlFiles(Matcher agent) {
        return Stream.ofNullable(agent.group(3))
                .filter(options -> !NO_FILE.matcher(options).find())
                .flatMap(options -> AGENT_YAML.matcher(options).results())
                .map(yaml -> yaml.group(1));
    }

    public static List<Problem> problems(List<String> flags, Map<String, String> environment) {
        List<Problem> found = new ArrayList<>();
        for (String flag : flags) {
            Matcher agent = AGENT.matcher(flag);
            Matcher read = READ.matcher(flag);
            Matcher log = LOG.matcher(flag);
            if (agent.matches()) {
                checkAgent(agent.group(1), agent.group(2), found);
                yamlFiles(agent).forEach(yaml -> checkReadable(agent.group(1), yaml, found));
            } else if (read.matches()) {
                checkReadable(read.group(1), read.group(2), found);
            } else if (log.matches() && !isWritable(log.group(1), environment)) {
                found.add(
                        new Problem(
                                flag
                                        + ": user "
                                        + System.getProperty("user.name")
                                        + " cannot write "
                                        + log.group(1)
                                        + ". Check that its directory exists, and is writable.",
                                true));
            }
        }
        return found;
    }

    private static void checkAgent(String flag, String file, List<Problem> found) {
        checkReadable(flag, file, found);
        if (flag.equals("-javaagent") && Files.isReadable(Path.of(file))) {
            try {
                new JarFile(file, false).close();
            } catch (IOException e) {
                found.add(
                        new Problem(
                                flag + ": " + file + " is damaged, so the server would not start.",
                                false));
            }
        }
    }

    private static void checkReadable(String flag, String file, List<Problem> found) {
        if (!Files.isReadable(Path.of(file))) {
            found.add(
                    new Problem(
                            flag + ": cannot read " + file + ", so the server would not start.",
                            false));
        }
    }

    private static boolean isWritable(String output, Map<String, String> environment) {
        if (output.matches("stdout|stderr|#\\d+")) {
            return true;
        }
        Path file = Path.of(output).toAbsolutePath();
        Path directory = file.resolveSibling("");
        boolean isCreated =
                LOG_DIRECTORIES.stream()
                        .flatMap(name -> Stream.ofNullable(environment.get(name)))
                        .anyMatch(name ->
                                Path.of(name)
                                        .toAbsolutePath()
                                        .normalize()
                                        .equals(directory.normalize()));
        return Files.isWritable(file)
                || (isCreated
                        ? FileSystemDisk.isWritableOrCreatable(directory)
                        : Files.isDirectory(directory) && Files.isWritable(directory));
    }
}
