package zabra.tools.check;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ConfigRisk;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.OwnerProcess;

/** Checks whether a server would start with a {@code zoo.cfg}. */
final class ConfigCheck {
    private static final String TOLERANT = "config.strict=false";

    /** Leaves time to renew a certificate by hand. */
    private static final Duration SOON = Duration.ofDays(21);

    private final Path file;
    private final List<String> overrides;
    private final CheckReport report;

    /**
     * @param overrides {@code KEY=VALUE} settings that override the file
     */
    ConfigCheck(Path file, List<String> overrides, CheckReport report) {
        this.file = file;
        this.overrides = List.copyOf(overrides);
        this.report = report.about(file);
    }

    /** Returns the configuration; empty if it cannot be read. */
    Optional<LoadedConfig> check() {
        ConfigReader reader = ConfigReader.ofThisProcess();
        LoadedConfig loaded;
        List<String> refused = List.of();
        try {
            loaded = reader.read(file, overrides);
            report.ok("config-good", ConfigSummary.sentence(loaded.config()));
        } catch (ConfigException e) {
            refused = e.mistakes();
            refused.forEach(mistake ->
                    report.blocker(
                            "config-refused",
                            inside(mistake),
                            "Correct it: Zabra does not start with it."));
            if (!e.advice().isEmpty()) {
                report.warning(
                        "config-strict",
                        "Some of these lines have unknown keys, which Zabra can ignore.",
                        e.advice() + ".");
            }
            try {
                loaded = reader.read(file, with(TOLERANT));
            } catch (ConfigException again) {
                report.unknown(
                        "config-unread",
                        "Its directories and servers were not looked at, because of its mistakes.",
                        "Check again when it is corrected.");
                return Optional.empty();
            }
        }
        for (String warning : loaded.warnings()) {
            ConfigRisk risk = loaded.risks().get(warning);
            if (risk != null) {
                reportRisk(risk, inside(warning), report);
            } else if (!refused.contains(warning)) {
                report.warning("config-note", inside(warning), "");
            }
        }
        certificates(loaded.config());
        changedDefaults(loaded);
        environmentFiles();
        OwnerProcess.of(loaded.config().dirs())
                .filter(OwnerProcess::isZooKeeper)
                .ifPresent(new FlagCheck(file, with(TOLERANT), loaded, report)::check);
        return Optional.of(loaded);
    }

    private List<String> with(String override) {
        List<String> all = new ArrayList<>(overrides);
        all.add(override);
        return all;
    }

    /** Removes the file's name, which the heading already shows. */
    private String inside(String text) {
        String name = file + ":";
        return text.startsWith(name) ? "line " + text.substring(name.length()) : text;
    }

    private void certificates(ServerConfig config) {
        try {
            Instant now = Instant.now();
            for (X509Certificate certificate : ConfigSummary.certificates(config)) {
                String which = "The certificate " + Certificates.describe(certificate);
                Instant end = certificate.getNotAfter().toInstant();
                if (end.isBefore(now)) {
                    report.blocker("certificate-expired", which + ", has expired.", "Renew it.");
                } else if (certificate.getNotBefore().toInstant().isAfter(now)) {
                    report.blocker(
                            "certificate-early", which + ", is not valid yet.", "Check the clock.");
                } else if (end.isBefore(now.plus(SOON))) {
                    report.warning("certificate-expires", which + ", expires soon.", "Renew it.");
                } else {
                    report.ok("certificate-good", which + ", can be read.");
                }
            }
            for (String fault : ConfigSummary.faults(config)) {
                report.blocker(
                        "certificate-refused",
                        fault,
                        "Without another certificate the other servers refuse this one.");
            }
        } catch (TlsException e) {
            report.blocker("certificate-unreadable", e.getMessage(), "");
        }
    }

    static void reportRisk(ConfigRisk risk, String text, CheckReport report) {
        switch (risk) {
            case AUTH_PROVIDER ->
                    report.unknown(
                            "config-auth-provider",
                            text,
                            "Clients that use this provider cannot log in. Move them to another"
                                    + " scheme, then remove the line.");
            case OBSERVER_MASTERS ->
                    report.unknown(
                            "config-observer-masters",
                            text,
                            "A ZooKeeper observer with this key cannot join Zabra voters. Remove it"
                                    + " from all servers, the observers first.");
            case ORACLE ->
                    report.unknown(
                            "config-oracle",
                            text,
                            "Two voters stop serving when one of them fails. Add a third voter,"
                                    + " then remove the line.");
            case TLS_SUPPLIER ->
                    report.unknown(
                            "config-tls-supplier",
                            text,
                            "Make sure that the stores have the certificates that this class"
                                    + " supplied, then remove the line.");
            case AUDIT_CLASS ->
                    report.unknown(
                            "config-audit-class",
                            text,
                            "This class gets no records. Send the audit log to its destination with"
                                    + " an appender in logback.xml, then remove the line.");
            case KINIT ->
                    report.unknown(
                            "config-kinit",
                            text,
                            "Make sure that the JAAS file names a keytab, or that another program"
                                    + " renews the ticket cache. Then remove the line.");
            case MISSPELT_PROTECTION ->
                    report.unknown(
                            "config-misspelt-protection",
                            text,
                            "The server starts without this protection. Correct the setting, or"
                                    + " remove it.");
            case NO_MEMBERS -> report.unknown("config-no-members", text, "");
        }
    }

    private void changedDefaults(LoadedConfig loaded) {
        changedDefault(
                loaded,
                "admin.enableServer",
                "Zabra runs the admin server, on 127.0.0.1 by default. ZooKeeper 3.10 does not.",
                "To run no admin server, set the key to false.");
        changedDefault(
                loaded,
                "znode.container.maxNeverUsedIntervalMs",
                "Zabra keeps a container that never had a child. ZooKeeper 3.10 deletes it after"
                        + " 300000 ms.",
                "To have such containers deleted, set the key to 300000.");
        if (loaded.config().http().metrics().isListening()) {
            changedDefault(
                    loaded,
                    "metricsProvider.httpPort",
                    "Zabra uses port 7000. ZooKeeper 3.10 has no default.",
                    "To use another port, set the key.");
        }
    }

    private void changedDefault(LoadedConfig loaded, String key, String difference, String change) {
        if (loaded.applied().stream().noneMatch(setting -> setting.key().equals(key))) {
            report.warning(
                    "config-default",
                    key + " is not set. " + difference,
                    "You can migrate without a change. " + change);
        }
    }

    private void environmentFiles() {
        for (String name : List.of("environment", "zookeeper-env.sh", "java.env")) {
            if (Files.isRegularFile(file.resolveSibling(name))) {
                report.warning(
                        "config-environment",
                        "zkServer.sh and the service read "
                                + file.resolveSibling(name)
                                + ". The command zabra server does not.",
                        "Start the server with Zabra's zkServer.sh, or as a service.");
            }
        }
    }
}
