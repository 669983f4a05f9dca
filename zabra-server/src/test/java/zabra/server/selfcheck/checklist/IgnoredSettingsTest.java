package zabra.server.selfcheck.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;

/** The log and the status say first what an ignored setting costs. */
final class IgnoredSettingsTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "requireClientAuthScheme=sasl, More clients may get in",
        "zookeeper.sslQuorum=true, More clients may get in",
        "ssl.truststore.location=t.pem, More clients may get in",
        "-Dzookeeper.quorum.auth.serverRequireSasl=true, More clients may get in",
        "audit.impl.class=com.example.Audit, Less may be recorded",
        "-Dzookeeper.auditlog.file=audit.log, Less may be recorded",
        "audit.enabled=true, Less may be recorded",
        "audit.enable=yes, Less may be recorded",
        "pathStats.enabled=true, Less may be recorded",
        "messageTracker.Enabled=true, Less may be recorded",
        "audit.impl.class=org.apache.zookeeper.audit.Log4jAuditLogger,",
        "pathStats.enabled=false,",
        "requireClientAuthScheme=sasl enforce.auth.enabled=true enforce.auth.schemes=digest,",
        "enforce.auth.enable=true enforce.auth.enabled=true enforce.auth.schemes=digest,",
        "zookeeper.audit.enable=true -Dzookeeper.audit.enable=true,",
        "audit.enabled=true audit.enable=true,",
        "requireClientAuthScheme=sasl enforce.auth.enabled=true enforce.auth.schemes=ip, More",
        "zookeeper.sslQuorum=false,",
        "zookeeper.local.access=false, More clients may get in",
        "observerMasterPort=2191,",
        "nio.numWorkerThreads=8,"
    })
    void theWarningBeginsWithTheDanger(String settings, String danger) throws Exception {
        Properties flags = new Properties();
        List<String> lines =
                new ArrayList<>(
                        List.of("dataDir=" + directory, "clientPort=2181", "config.strict=false"));
        for (String setting : settings.split(" ", -1)) {
            if (setting.startsWith("-D")) {
                String[] flag = setting.substring(2).split("=", 2);
                flags.setProperty(flag[0], flag[1]);
            } else {
                lines.add(setting);
            }
        }
        Path file = Files.write(directory.resolve("zoo.cfg"), lines);
        LoadedConfig loaded = ConfigReader.of(Map.of(), flags).read(file, List.of());
        List<String> shown =
                SettingFindings.check(loaded.config()).stream()
                        .filter(found -> found.is(FindingKind.SETTING_IGNORED))
                        .map(Finding::text)
                        .toList();
        if (danger == null) {
            assertThat(shown).isEmpty();
        } else {
            assertThat(loaded.warnings()).anyMatch(warning -> warning.startsWith(danger));
            assertThat(shown).singleElement().asString().startsWith(danger);
        }
    }
}
