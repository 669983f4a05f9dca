package zabra.tools.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.server.config.LoadedConfig;
import zabra.server.data.OwnerProcess;

/**
 * Says what a monitor could read from ZooKeeper, and cannot read from Zabra. {@link LogCheck} does
 * that for the log's files.
 */
record MonitorCheck(Map<String, String> environment, CheckReport report) {
    /** Flags that open a port or write a file for somebody outside. The group identifies them. */
    private static final Pattern FLAG =
            Pattern.compile(
                    "(-javaagent:[^=]*|-agent(?:path|lib):[^=]*|-Xlog:?gc|-XX:StartFlightRecording"
                            + "|-XX:HeapDumpPath=|-Dcom\\.sun\\.management\\."
                            + "(?:jmxremote\\.(?:rmi\\.)?port=.*|config\\.file=.*)).*");

    private static final String SINGLE_MAIN = "org.apache.zookeeper.server.ZooKeeperServerMain";

    /** The flags that zkServer.sh would give a server. The check's own JVM lacks some of them. */
    static String serverFlags(Map<String, String> environment) {
        return Stream.of("JVMFLAGS", "SERVER_JVMFLAGS")
                .map(name -> environment.getOrDefault(name, ""))
                .collect(Collectors.joining(" "));
    }

    /**
     * @param versions of the ZooKeeper servers that have answered
     */
    void check(LoadedConfig loaded, Optional<OwnerProcess> zooKeeper, List<String> versions) {
        // The drop-in image opens the admin server with this variable.
        if (hidesAdminServer(loaded) && !environment.containsKey("ZABRA_DEFAULT_ADMIN_ADDRESS")) {
            Finding hidden =
                    FindingKind.MONITOR_ADMIN_SERVER.found(
                            "Up to ZooKeeper 3.9, the admin server answers the whole network. That"
                                    + " of Zabra answers only this machine.");
            if (versions.stream().anyMatch(DefaultsCheck::hasOldDefaults)) {
                report.add(hidden);
            } else {
                report.note(hidden);
            }
        }
        zooKeeper.ifPresent(this::flags);
        report.add(
                FindingKind.MONITOR_DIFFERENCES.found(
                        "Zabra has other log files, words many log messages differently, and lacks"
                            + " the metrics of ZooKeeper's queues and caches. Its followers keep"
                            + " the quorum port open, and it writes no heap dump."));
        if (versions.stream().anyMatch(one -> one.startsWith("3.5."))) {
            report.add(
                    FindingKind.MONITOR_DIFFERENCES.found(
                            "ZooKeeper 3.5 gives the average latency as a whole number. Zabra gives"
                                    + " it with decimals, as ZooKeeper does since 3.6.",
                            "Update each monitor that reads stat, srvr or mntr, and does not"
                                    + " support ZooKeeper 3.6. No setting changes this."));
        }
    }

    /** Whether the admin server listens on the loopback address without being told so. */
    static boolean hidesAdminServer(LoadedConfig loaded) {
        return loaded.config().http().admin().port().isListening()
                && loaded.applied().stream()
                        .noneMatch(one -> one.key().equals("admin.serverAddress"));
    }

    private void flags(OwnerProcess zooKeeper) {
        String ours = serverFlags(environment);
        List<String> lost = new ArrayList<>();
        for (String argument : zooKeeper.arguments()) {
            // An agent's options may contain a password.
            FLAG.matcher(argument)
                    .results()
                    .filter(flag -> flag.start() == 0 && !ours.contains(flag.group(1)))
                    .map(flag -> argument.matches("-(java)?agent.*") ? flag.group(1) : argument)
                    .forEach(lost::add);
        }
        if (!lost.isEmpty()) {
            report.add(
                    FindingKind.MONITOR_FLAGS.found(
                            zooKeeper
                                    + " has flags that the environment files do not give Zabra: "
                                    + String.join(" ", lost)));
        }
        if (zooKeeper.arguments().contains(SINGLE_MAIN) && !ours.contains(SINGLE_MAIN)) {
            report.add(
                    FindingKind.MONITOR_PROCESS.found(
                            zooKeeper
                                    + " has the name ZooKeeperServerMain, and Zabra has the name"
                                    + " QuorumPeerMain.",
                            "Let your monitors look for QuorumPeerMain. For ps and pgrep, you can"
                                    + " instead add -Dprocess="
                                    + SINGLE_MAIN
                                    + " to SERVER_JVMFLAGS."));
        }
    }
}
