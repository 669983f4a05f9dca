package zabra.tools.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.admin.findings.FindingKind;

/** Says which of ZooKeeper's logs would end with the migration. It reads no file of Log4j. */
record LogCheck(Path config, ServerLog log, Map<String, String> environment, CheckReport report) {
    private static final List<String> LOG4J_FILES =
            List.of("log4j.properties", "log4j.xml", "log4j2.properties", "log4j2.xml");
    private static final Pattern LOG4J_FLAG =
            Pattern.compile("-Dlog4j2?\\.configuration(?:File)?=(?:file:)?(\\S+)");

    /** The name under which zkServer.sh keeps standard output. */
    private static final Pattern OUTPUT = Pattern.compile("zookeeper-.*-server-.*\\.out");

    private static final String AUDIT = "org.apache.zookeeper.audit";
    private static final String WHERE = " in zookeeper-env.sh.";

    /**
     * @param written the files that a running ZooKeeper writes; empty if unknown
     */
    void check(List<Path> written) {
        List<Path> logs = written.stream().filter(LogCheck::isLog).toList();
        List<Path> outputs = logs.stream().filter(LogCheck::isOutput).toList();
        if (log.logback().isPresent()) {
            loggers(log.logback().get());
        } else {
            ownFiles(logs.stream().filter(file -> !isOutput(file)).toList());
            if (!log.hasConsoleLevel()) {
                report.note(
                        FindingKind.MONITOR_OUTPUT.found(
                                "Zabra logs to "
                                        + ours()
                                        + ". The .out file of zkServer.sh start, and the journal of"
                                        + " the package's service, get only warnings and errors."));
            }
        }
        directory(outputs);
    }

    private void ownFiles(List<Path> files) {
        List<Path> lost = files.stream().filter(file -> !isSame(file, ours())).toList();
        List<String> ignored = log4jFiles();
        if (lost.isEmpty() && ignored.isEmpty()) {
            return;
        }
        List<String> text = new ArrayList<>();
        if (!ignored.isEmpty()) {
            text.add("Zabra does not read " + String.join(" and ", ignored) + ".");
        }
        lost.forEach(file -> text.add("Nothing would write " + file + " any more."));
        text.add("Zabra logs to " + ours() + ".");
        // Zabra writes one file. The audit log needs a logback.xml.
        Optional<Path> main =
                lost.stream().filter(file -> !name(file).contains("audit")).findFirst();
        String settings =
                main.map(file ->
                                "To keep that log, set ZOO_LOG_DIR="
                                        + file.getParent()
                                        + " and ZOO_LOG_FILE="
                                        + name(file)
                                        + WHERE)
                        .orElse(
                                environment.containsKey("ZOO_LOG_DIR")
                                                && environment.containsKey("ZOO_LOG_FILE")
                                        ? "If you collect that log, you need no change."
                                        : "To keep a log file, set ZOO_LOG_DIR to its directory,"
                                                + " and ZOO_LOG_FILE to its name, such as"
                                                + " zookeeper.log,"
                                                + WHERE);
        report.add(
                FindingKind.MONITOR_LOG_FILE.found(
                        String.join(" ", text),
                        settings
                                + " For another level or pattern, or for a separate audit log, put"
                                + " a logback.xml beside zoo.cfg."));
    }

    private List<String> log4jFiles() {
        Stream<Path> directories =
                Stream.concat(
                        Stream.of(config.toAbsolutePath().getParent()),
                        Stream.ofNullable(environment.get("ZOOCFGDIR")).map(Path::of));
        Stream<String> present =
                directories
                        .flatMap(directory -> LOG4J_FILES.stream().map(directory::resolve))
                        .filter(Files::exists)
                        .map(file -> file.toAbsolutePath().normalize().toString());
        Stream<String> named =
                LOG4J_FLAG
                        .matcher(MonitorCheck.serverFlags(environment))
                        .results()
                        .map(flag -> flag.group(1));
        return Stream.concat(present, named).distinct().toList();
    }

    /** Without ZOO_LOG_DIR, each product logs into its own installation. */
    private void directory(List<Path> outputs) {
        Path ours = log.directory().toAbsolutePath().normalize();
        String change = "Zabra's zkServer.sh writes its logs into " + ours;
        if (outputs.isEmpty() && !environment.containsKey("ZOO_LOG_DIR")) {
            report.note(
                    FindingKind.MONITOR_LOG_DIRECTORY.found(
                            change + ", and not into ZooKeeper's installation."));
        } else if (!outputs.isEmpty() && !isSame(outputs.getFirst().getParent(), ours)) {
            report.note(
                    FindingKind.MONITOR_LOG_DIRECTORY.found(
                            change + ". Nothing would write " + outputs.getFirst() + " any more.",
                            "To keep that file, set ZOO_LOG_DIR="
                                    + outputs.getFirst().getParent()
                                    + WHERE));
        }
    }

    private void loggers(String logback) {
        List<String> foreign =
                log.loggers().stream()
                        .filter(name -> name.matches("org(\\.apache(\\.zookeeper(\\..*)?)?)?"))
                        .filter(name -> !name.startsWith(AUDIT))
                        .toList();
        if (!foreign.isEmpty()) {
            report.add(
                    FindingKind.MONITOR_LOGGERS.found(
                            logback
                                    + " configures the loggers "
                                    + String.join(", ", foreign)
                                    + ". Zabra's messages do not go to these loggers."));
        }
    }

    private Path ours() {
        return log.directory().resolve(log.fileName()).toAbsolutePath().normalize();
    }

    /** The JVM writes its own files, such as the log of the collector, for Zabra too. */
    private static boolean isLog(Path file) {
        return name(file).matches(".*\\.(log|out|json)")
                && !name(file).matches("(.*[-_.])?gc[-_.].*");
    }

    private static boolean isOutput(Path file) {
        return OUTPUT.matcher(name(file)).matches();
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }
}
