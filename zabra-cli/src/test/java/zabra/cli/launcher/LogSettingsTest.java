package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.serving.start.ProcessLog;

final class LogSettingsTest {
    private final String before = System.getProperty(LogSettings.CONFIGURATION);

    @TempDir private Path directory;
    private Path config;

    @BeforeEach
    void nothingIsNamed() throws IOException {
        System.clearProperty(LogSettings.CONFIGURATION);
        config = Files.createFile(directory.resolve("zoo.cfg"));
    }

    @AfterEach
    void asBefore() {
        // The servers of later tests in this JVM would report the last missing file.
        ProcessLog.register(Optional::empty);
        if (before == null) {
            System.clearProperty(LogSettings.CONFIGURATION);
        } else {
            System.setProperty(LogSettings.CONFIGURATION, before);
        }
    }

    private Optional<String> settleWith(String named) {
        System.setProperty(LogSettings.CONFIGURATION, named);
        return LogSettings.settle(config);
    }

    @Test
    void aConfigurationThatIsNamedMustExist() throws IOException {
        Path there = Files.createFile(directory.resolve("mine.xml"));
        assertThat(settleWith(there.toString())).isEmpty();
        assertThat(settleWith(there.toUri().toString())).isEmpty();
        assertThat(settleWith("zabra/cli/Main.class")).as("a resource").isEmpty();
        assertThat(settleWith(directory + "/nope.xml").orElseThrow())
                .contains(directory + "/nope.xml", "no such file");
    }

    @Test
    void theOneBesideTheServersIsTakenUnlessAnotherIsNamed() throws IOException {
        Path beside = Files.createFile(directory.resolve("logback.xml"));
        assertThat(LogSettings.settle(config)).isEmpty();
        assertThat(System.getProperty(LogSettings.CONFIGURATION)).isEqualTo(beside.toString());

        Path named = Files.createFile(directory.resolve("mine.xml"));
        assertThat(settleWith(named.toString())).isEmpty();
        assertThat(System.getProperty(LogSettings.CONFIGURATION)).isEqualTo(named.toString());
    }

    @Test
    void withoutAnythingTheProgramsOwnIsTaken() {
        assertThat(LogSettings.settle(config)).isEmpty();
        assertThat(System.getProperty(LogSettings.CONFIGURATION)).isNull();
    }
}
