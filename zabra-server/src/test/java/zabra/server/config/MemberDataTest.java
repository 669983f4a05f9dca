package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configurations without members, on the data of a member. */
final class MemberDataTest {
    @TempDir Path home;
    private Path files;

    @BeforeEach
    void join() throws IOException {
        files = Files.createDirectory(home.resolve("version-2"));
        Files.writeString(files.resolve("currentEpoch"), "1");
        Files.writeString(home.resolve("myid"), "1");
    }

    private ReadConfig reading(String line) {
        return new ReadConfig(home).text("clientPort=2181\ndataDir=" + home + "\n" + line);
    }

    @Test
    void anEmptyFileOfMembersIsRefused() throws IOException {
        ReadConfig empty =
                reading("dynamicConfigFile=" + Files.createFile(home.resolve("members")));
        assertThatThrownBy(empty::read).hasMessageContaining("does not start alone");

        Path stored =
                Files.writeString(files.resolve("zoo.cfg.dynamic.100000000"), "server.1=a:1:2");
        assertThatThrownBy(empty::read)
                .hasMessageContaining("Copy the server lines from " + stored);
    }

    /** An archive has no epoch files, and its restore leaves the file of members empty. */
    @Test
    void aRestoredArchiveOfAnEnsembleIsAMembersDataToo() throws IOException {
        Files.delete(files.resolve("currentEpoch"));
        Files.createFile(files.resolve("snapshot.0"));
        Path logs = Files.createDirectories(home.resolve("log/version-2"));
        Path log = Files.createFile(logs.resolve("log.1"));
        String logDir = "dataLogDir=" + logs.getParent() + "\n";
        String members = "dynamicConfigFile=" + Files.createFile(home.resolve("members"));
        assertThat(reading(logDir + members).config().ensemble()).isEmpty();

        Files.move(log, logs.resolve("log.100000001"));
        assertThatThrownBy(reading(logDir + members)::read)
                .hasMessageContaining("does not start alone");
        assertThat(reading(logDir).warnings()).isEmpty();
    }

    @Test
    void anEmptyZooCfgIsRefusedEvenIfTheEnvironmentHasTheRest() {
        ReadConfig empty = new ReadConfig(home).text("");
        assertThatThrownBy(empty::read).hasMessageContaining("zoo.cfg is empty");
        assertThatThrownBy(empty.env("ZABRA_SET_DATADIR", home.toString())::read)
                .hasMessageContaining("does not start alone");
    }

    @Test
    void aFileOfZerosIsNamed() {
        assertThatThrownBy(new ReadConfig(home).text("\0\0\0")::read)
                .hasMessageContaining("only zero bytes");
    }

    @Test
    void withoutServerLinesItRunsAloneAsZooKeeperDoes() throws IOException {
        assertThat(reading("").config().ensemble()).isEmpty();
        assertThat(reading("").warnings()).singleElement().asString().contains("runs alone");

        Files.delete(files.resolve("currentEpoch"));
        assertThat(reading("").warnings()).isEmpty();
    }

    @Test
    void aZooCfgThatCannotFollowTheMembersIsNamed() {
        ReadConfig reading =
                reading(
                                """
                                initLimit=5
                                syncLimit=5
                                reconfigEnabled=true
                                server.1=a:1:2
                                server.2=b:1:2
                                """)
                        .property("zookeeper.server.3", "c:1:2");
        assertThat(reading.warnings())
                .anyMatch(line ->
                        line.contains("is not updated when the members change")
                                && line.contains("-Dzookeeper.server.3"));
        assertThat(reading.set("config.update=false").warnings())
                .noneMatch(line -> line.contains("is not updated"));
    }
}
