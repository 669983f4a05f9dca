package zabra.tools.check;

import java.util.List;
import zabra.admin.findings.FindingKind;
import zabra.server.config.LoadedConfig;

/** Names the unset keys whose defaults ZooKeeper 3.10 has changed. Zabra has the older defaults. */
record DefaultsCheck(LoadedConfig loaded, CheckReport report) {
    private static final String HARMLESS = "This key needs no change for the migration. ";

    /**
     * @param versions of the ZooKeeper servers that have answered
     */
    static void check(LoadedConfig loaded, List<String> versions, CheckReport report) {
        if (versions.isEmpty() || !versions.stream().allMatch(DefaultsCheck::hasOldDefaults)) {
            new DefaultsCheck(loaded, report).check();
        }
    }

    /** Whether that version of ZooKeeper is older than 3.10. */
    static boolean hasOldDefaults(String version) {
        return version.matches("3\\.\\d\\..*");
    }

    private void check() {
        changedDefault(
                "admin.enableServer",
                "Zabra runs the admin server, on 127.0.0.1 by default. ZooKeeper 3.10 does not.",
                // Another finding says what a monitor on another machine needs.
                (MonitorCheck.hidesAdminServer(loaded) ? "" : HARMLESS)
                        + "To run no admin server, set the key to false.");
        changedDefault(
                "znode.container.maxNeverUsedIntervalMs",
                "Zabra keeps a container that never had a child. ZooKeeper 3.10 deletes it after"
                        + " 300000 ms.",
                HARMLESS + "To have such containers deleted, set the key to 300000.");
        if (loaded.config().http().metrics().isListening()) {
            changedDefault(
                    "metricsProvider.httpPort",
                    "Zabra uses port 7000. ZooKeeper 3.10 has no default.",
                    HARMLESS + "To use another port, set the key.");
        }
    }

    private void changedDefault(String key, String difference, String change) {
        if (loaded.applied().stream().noneMatch(setting -> setting.key().equals(key))) {
            report.note(
                    FindingKind.CONFIG_DEFAULT.found(key + " is not set. " + difference, change));
        }
    }
}
