package zabra.tools.check;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import zabra.admin.findings.FindingKind;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsException;
import zabra.network.tls.TlsOptions;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ConfigRisk;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;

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
            report.add(FindingKind.CONFIG_GOOD.fine(ConfigSummary.sentence(loaded.config())));
        } catch (ConfigException e) {
            refused = e.mistakes();
            refused.forEach(
                    mistake -> report.add(FindingKind.CONFIG_REFUSED.found(inside(mistake))));
            if (!e.advice().isEmpty()) {
                report.add(
                        FindingKind.CONFIG_STRICT.found(
                                "Some of these lines have unknown keys, which Zabra can ignore.",
                                e.advice() + "."));
            }
            try {
                loaded = reader.forReport().read(file, with(TOLERANT));
            } catch (ConfigException again) {
                report.add(
                        FindingKind.CONFIG_UNREAD.found(
                                "Its directories and servers were not looked at, because of its"
                                        + " mistakes."));
                return Optional.empty();
            }
        }
        for (String warning : loaded.warnings()) {
            if (refused.stream().anyMatch(warning::endsWith)) {
                continue;
            }
            ConfigRisk risk = loaded.risks().get(warning);
            if (risk != null) {
                reportRisk(risk, inside(warning), report);
            } else {
                report.add(FindingKind.CONFIG_NOTE.found(inside(warning)));
            }
        }
        certificates(loaded.config());
        environmentFiles();
        RunningZooKeeper.of(loaded.config())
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
        return text.replaceFirst("(^|(?<=\\. ))" + Pattern.quote(file + ":"), "line ");
    }

    private void certificates(ServerConfig config) {
        try {
            ConfigSummary.certificates(config)
                    .forEach(each -> validity(each, Certificates.describe(each)));
            ConfigSummary.signers(config)
                    .forEach(each -> validity(each, Certificates.describeSigner(each)));
            for (String block : Certificates.ignoredBlocks(config.tlsPorts())) {
                report.add(FindingKind.CERTIFICATE_IGNORED.found(block + "."));
            }
            Optional<QuorumTlsOptions> tls = config.ensemble().flatMap(own -> own.ports().tls());
            if (tls.isPresent()) {
                memberCertificate(tls.get().options(), config.ensemble().orElseThrow().ownHosts());
            }
        } catch (TlsException e) {
            report.add(FindingKind.CERTIFICATE_UNREADABLE.found(e.getMessage()));
        }
    }

    private void memberCertificate(TlsOptions options, List<String> hosts) throws TlsException {
        TlsContext context = TlsContext.read(options);
        FindingKind wrongName =
                options.names().called() ? FindingKind.CONFIG_HOST_NAMES : FindingKind.CONFIG_NOTE;
        context.nameFaults(hosts).forEach(fault -> report.add(wrongName.found(fault)));
        context.trustFault()
                .ifPresent(fault -> report.add(FindingKind.CERTIFICATE_REFUSED.found(fault)));
    }

    private void validity(X509Certificate certificate, String described) {
        String which = "The certificate " + described;
        Instant now = Instant.now();
        Instant end = certificate.getNotAfter().toInstant();
        if (end.isBefore(now)) {
            report.add(FindingKind.CERTIFICATE_EXPIRED.found(which + ", has expired."));
        } else if (certificate.getNotBefore().toInstant().isAfter(now)) {
            report.add(FindingKind.CERTIFICATE_EARLY.found(which + ", is not valid yet."));
        } else if (end.isBefore(now.plus(SOON))) {
            report.add(FindingKind.CERTIFICATE_EXPIRES.found(which + ", expires soon."));
        } else {
            report.add(FindingKind.CERTIFICATE_GOOD.fine(which + ", can be read."));
        }
    }

    static void reportRisk(ConfigRisk risk, String text, CheckReport report) {
        switch (risk) {
            case AUTH_PROVIDER -> report.add(FindingKind.CONFIG_AUTH_PROVIDER.found(text));
            case OBSERVER_MASTERS -> report.add(FindingKind.CONFIG_OBSERVER_MASTERS.found(text));
            case ORACLE -> report.add(FindingKind.CONFIG_ORACLE.found(text));
            case TLS_SUPPLIER -> report.add(FindingKind.CONFIG_TLS_SUPPLIER.found(text));
            case AUDIT_CLASS -> report.add(FindingKind.CONFIG_AUDIT_CLASS.found(text));
            case KINIT -> report.add(FindingKind.CONFIG_KINIT.found(text));
            case MISSPELT_PROTECTION ->
                    report.add(FindingKind.CONFIG_MISSPELT_PROTECTION.found(text));
            case NO_MEMBERS -> report.add(FindingKind.CONFIG_NO_MEMBERS.found(text));
        }
    }

    private void environmentFiles() {
        for (String name : List.of("environment", "zookeeper-env.sh", "java.env")) {
            if (Files.isRegularFile(file.resolveSibling(name))) {
                report.note(
                        FindingKind.CONFIG_ENVIRONMENT.found(
                                "zkServer.sh and the service read "
                                        + file.resolveSibling(name)
                                        + ". The command zabra server does not."));
            }
        }
    }
}
