package zabra.tools.check;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.admin.findings.FindingKind;
import zabra.server.data.OwnerProcess;

/**
 * Warns of each agent of the running ZooKeeper, because the check has not run it on this Java.
 * bin/zabra does the same for the agents in Zabra's own flags.
 *
 * @param process the process's directory in {@code /proc}
 * @param own the agents in Zabra's flags, without their options
 */
record AgentCheck(Path process, List<String> own, CheckReport report) {
    /** The JVM reads flags from these variables, and its command line does not show them. */
    private static final Pattern VARIABLE =
            Pattern.compile("(?s)(?:JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS)=(.*)");

    /** The group leaves out the agent's options, which may contain a password. */
    private static final Pattern AGENT =
            Pattern.compile("(?s)((?:-javaagent|-agentpath|-agentlib):[^=]*|-Xrun[^:]*).*");

    private static final Pattern FILE = Pattern.compile("(?:@|-XX:VMOptionsFile=)(.+)");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)++");

    /** An argument file may name a file of options, which may name no further file. */
    private static final int FILE_DEPTH = 2;

    void check(OwnerProcess zooKeeper) {
        Set<String> untried = new TreeSet<>();
        Set<String> unread = new TreeSet<>();
        collect(zooKeeper.arguments(), FILE_DEPTH, untried, unread);
        for (String entry : read("environ", "its environment", unread).split("\0", -1)) {
            Matcher variable = VARIABLE.matcher(entry);
            if (variable.matches()) {
                collect(words(variable.group(1)), FILE_DEPTH, untried, unread);
            }
        }
        own.forEach(untried::remove);
        for (String agent : untried) {
            warn(
                    ("%s has the agent %s, and the check has not tried it on this Java. Before you"
                                    + " give Zabra the agent, see that it works in a test server.")
                            .formatted(zooKeeper, agent));
        }
        if (!unread.isEmpty()) {
            warn(
                    "%s may have agents that fail on this Java. The check cannot read %s."
                            .formatted(zooKeeper, String.join(", ", unread)));
        }
    }

    private void collect(List<String> flags, int depth, Set<String> agents, Set<String> unread) {
        for (String flag : flags) {
            Matcher agent = AGENT.matcher(flag);
            Matcher file = FILE.matcher(flag);
            if (agent.matches()) {
                agents.add(agent.group(1));
            } else if (file.matches() && depth > 0) {
                String name = file.group(1);
                String text =
                        read(name.startsWith("/") ? "root" + name : "cwd/" + name, name, unread);
                collect(words(text.replaceAll("(?m)^\\s*#.*", "")), depth - 1, agents, unread);
            }
        }
    }

    /**
     * Empty if the file cannot be read. A pipe counts as such, because it could block the check.
     */
    private String read(String file, String name, Set<String> unread) {
        try {
            if (Files.isRegularFile(process.resolve(file))) {
                return new String(
                        Files.readAllBytes(process.resolve(file)), StandardCharsets.UTF_8);
            }
        } catch (IOException | InvalidPathException e) {
            // The process belongs to another user.
        }
        unread.add(name);
        return "";
    }

    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> word.group().replaceAll("[\"']", ""))
                .toList();
    }

    private void warn(String text) {
        report.add(FindingKind.ENVIRONMENT_UNTRIED.found(text));
    }
}
