package zabra.cli.check;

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
import zabra.server.Occupant;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;

/** Looks at a {@code zoo.cfg} as a server would that starts with it. */
final class ConfigCheck {
    private static final String TOLERANT = "config.strict=false";

    /** Who renews by hand needs some time. */
    private static final Duration SOON = Duration.ofDays(21);

    private final Path file;
    private final List<String> overrides;
    private final Findings findings;

    /**
     * @param overrides {@code KEY=VALUE}, over what the file says
     */
    ConfigCheck(Path file, List<String> overrides, Findings findings) {
        this.file = file;
        this.overrides = List.copyOf(overrides);
        this.findings = findings;
    }

    /** What the file says; empty where that cannot be known for its mistakes. */
    Optional<LoadedConfig> check() {
        ConfigReader reader = ConfigReader.ofThisProcess();
        LoadedConfig loaded;
        List<String> refused = List.of();
        try {
            loaded = reader.read(file, overrides);
            findings.fine("config-good", file, ConfigSummary.sentence(loaded.config()));
        } catch (ConfigException e) {
            refused = e.mistakes();
            refused.forEach(mistake ->
                    findings.inTheWay(
                            "config-refused",
                            file,
                            inside(mistake),
                            "Correct it: Zabra does not start with it."));
            if (!e.advice().isEmpty()) {
                findings.know(
                        "config-strict",
                        file,
                        "ZooKeeper starts with some of these lines, because it ignores them.",
                        e.advice() + ".");
            }
            try {
                loaded = reader.read(file, with(TOLERANT));
            } catch (ConfigException again) {
                findings.know(
                        "config-unread",
                        file,
                        "Its directories and servers were not looked at, because of its mistakes.",
                        "Check again when it is corrected.");
                return Optional.empty();
            }
        }
        for (String warning : loaded.warnings()) {
            if (!refused.contains(warning)) {
                findings.know("config-note", file, inside(warning), "");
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

    /** The file's name is the heading already. */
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
                    findings.inTheWay(
                            "certificate-expired", file, which + ", has expired.", "Renew it.");
                } else if (end.isBefore(now.plus(SOON))) {
                    findings.know(
                            "certificate-expires", file, which + ", expires soon.", "Renew it.");
                } else {
                    findings.fine("certificate-good", file, which + ", can be read.");
                }
            }
            for (String fault : ConfigSummary.faults(config)) {
                findings.inTheWay(
                        "certificate-refused",
                        file,
                        fault,
                        "Without another certificate the other servers refuse this one.");
            }
        } catch (TlsException e) {
            findings.inTheWay("certificate-unreadable", file, e.getMessage(), "");
        }
    }

    /** What a ZooKeeper that runs with this file was told beside it, on its command line. */
    private void flags(LoadedConfig loaded) {
        Optional<Occupant> occupant =
                Occupant.of(loaded.config().dirs()).filter(Occupant::isZooKeeper);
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
                findings.inTheWay(
                        "config-flag",
                        file,
                        occupant.get()
                                + " has a setting from its command line that this file lacks: "
                                + setting.replaceAll("\\s+", " ")
                                + ".",
                        "Add the line to the file, or the flag to SERVER_JVMFLAGS.");
            }
        }
    }
}
