package zabra.tools.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import zabra.admin.findings.FindingKind;
import zabra.server.config.AppliedSetting;
import zabra.server.config.AuthConfig;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;
import zabra.server.data.OwnerProcess;
import zabra.storage.Processes;

/** Reports settings that a running ZooKeeper has only on its command line, and its agents. */
record FlagCheck(Path file, List<String> overrides, LoadedConfig ours, CheckReport report) {
    /** The JDK reads these, and they decide who can log in. */
    private static final List<String> OF_THE_JDK =
            List.of(
                    "java.security.krb5.conf",
                    "java.security.krb5.kdc",
                    "java.security.krb5.realm",
                    "java.security.properties",
                    "javax.net.ssl.trustStore");

    void check(OwnerProcess zooKeeper) {
        new AgentCheck(
                        Processes.directory(zooKeeper.pid()),
                        System.getenv().getOrDefault("ZABRA_CHECK_AGENTS", "").lines().toList(),
                        report)
                .check(zooKeeper);
        Properties flags = zooKeeper.properties();
        LoadedConfig theirs;
        try {
            theirs = ConfigReader.of(System.getenv(), flags).forReport().read(file, overrides);
        } catch (ConfigException e) {
            report.add(
                    FindingKind.CONFIG_FLAGS_UNREAD.found(
                            "Zabra cannot use the flags of "
                                    + zooKeeper
                                    + ": "
                                    + String.join("; ", e.mistakes())));
            return;
        }
        for (String warning : theirs.warnings()) {
            if (theirs.risks().containsKey(warning) && !ours.risks().containsKey(warning)) {
                ConfigCheck.reportRisk(
                        theirs.risks().get(warning),
                        warning + ". " + zooKeeper + " has this flag.",
                        report);
            }
        }
        for (String setting : missing(theirs, flags)) {
            report.add(
                    FindingKind.CONFIG_FLAG.found(
                            zooKeeper
                                    + " has a setting from its command line that Zabra would lack: "
                                    + setting
                                    + "."));
        }
    }

    private List<String> missing(LoadedConfig theirs, Properties flags) {
        List<String> missing = new ArrayList<>();
        for (AppliedSetting setting : theirs.applied()) {
            if (setting.isFlag()
                    && ours.applied().stream().noneMatch(own -> isSame(own, setting))) {
                missing.add(
                        "%s = %s (%s)"
                                .formatted(setting.key(), setting.value(), setting.origin())
                                .replaceAll("\\s+", " "));
            }
        }
        indexed(theirs.config().auth()).stream()
                .filter(one -> !indexed(ours.config().auth()).contains(one))
                .forEach(missing::add);
        for (String name : OF_THE_JDK) {
            String value = flags.getProperty(name);
            if (value != null && !value.equals(System.getProperty(name))) {
                missing.add("-D" + name + "=" + value);
            }
        }
        return missing;
    }

    /** What the keys with a number enable. The list of settings lacks them. */
    private static Set<String> indexed(AuthConfig auth) {
        Set<String> all = new TreeSet<>();
        Map.of(
                        "sasl",
                        auth.saslEnabled(),
                        "x509",
                        auth.x509Enabled(),
                        "key",
                        auth.keyEnabled(),
                        "ensemble",
                        auth.ensembleEnabled())
                .forEach((scheme, enabled) -> {
                    if (enabled) {
                        all.add("the authProvider for " + scheme);
                    }
                });
        auth.sasl()
                .ifPresent(sasl ->
                        sasl.superUsers().forEach(user -> all.add("the superUser " + user)));
        return all;
    }

    private static boolean isSame(AppliedSetting one, AppliedSetting other) {
        return one.key().equals(other.key()) && one.value().equals(other.value());
    }
}
