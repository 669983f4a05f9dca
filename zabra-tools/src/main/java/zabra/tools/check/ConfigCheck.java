package zabra.tools.check;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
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
                        "ZooKeeper starts with some of these lines, because it ignores them.",
                        e.advice() + ".");
            }
            try {
                loaded = reader.read(file, with(TOLERANT));
            } catch (ConfigException again) {
                report.warning(
                        "config-unread",
                        "Its directories and servers were not looked at, because of its mistakes.",
                        "Check again when it is corrected.");
                return Optional.empty();
            }
        }
        for (String warning : loaded.warnings()) {
            if (!refused.contains(warning)) {
                report.warning("config-note", inside(warning), "");
            }
        }
        certificates(loaded.config());
        flags(loaded);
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

    /** Reports settings that a running ZooKeeper has only on its command line. */
    private void flags(LoadedConfig loaded) {
        Optional<OwnerProcess> occupant =
                OwnerProcess.of(loaded.config().dirs()).filter(OwnerProcess::isZooKeeper);
        if (occupant.isEmpty()) {
            return;
        }
        List<String> theirs;
        try {
            theirs =
                    ConfigReader.of(System.getenv(), occupant.get().properties())
                            .read(file, with(TOLERANT))
                            .settings();
        } catch (ConfigException e) {
            theirs = List.of();
        }
        Set<String> ours = Set.copyOf(loaded.settings());
        for (String setting : theirs) {
            if (setting.contains("(-D") && !ours.contains(setting)) {
                report.blocker(
                        "config-flag",
                        occupant.get()
                                + " has a setting from its command line that this file lacks: "
                                + setting.replaceAll("\\s+", " ")
                                + ".",
                        "Add the line to the file, or the flag to SERVER_JVMFLAGS.");
            }
        }
    }
}
