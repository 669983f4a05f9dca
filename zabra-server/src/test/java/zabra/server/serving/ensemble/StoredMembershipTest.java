package zabra.server.serving.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.consensus.quorum.Membership;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.run.StartException;
import zabra.storage.FileSystemDisk;

/** Whether the configuration or the stored members hold. */
class StoredMembershipTest {
    private static final String CONFIGURED = "server.1=a:2888:3888\nserver.2=b:2888:3888\n";

    @TempDir Path directory;

    private Membership chosen() throws Exception {
        return choose().ensemble().orElseThrow().membership();
    }

    private ServerConfig choose() throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Path file =
                Files.writeString(
                        directory.resolve("zoo.cfg"),
                        "dataDir="
                                + directory
                                + "\ninitLimit=10\nsyncLimit=5\nclientPort=2181\n"
                                + "reconfigEnabled=true\n"
                                + CONFIGURED);
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
        return StoredMembership.choose(config, FileSystemDisk::new, _ -> {}, _ -> {});
    }

    private void store(String version, String servers) throws IOException {
        Path files = Files.createDirectories(directory.resolve("version-2"));
        Files.writeString(files.resolve("zoo.cfg.dynamic." + version), servers);
    }

    @Test
    void theConfigurationHoldsUntilTheMembersChange() throws Exception {
        assertThat(chosen()).isEqualTo(Membership.parse(CONFIGURED + "version=0"));
    }

    @Test
    void theLatestStoredMembersHold() throws Exception {
        store("100000000", CONFIGURED);
        store("20000000a", "server.1=a:2888:3888\nserver.3=c:2888:3888");
        assertThat(chosen().voters()).containsExactly(1L, 3L);
        assertThat(chosen().version()).isEqualTo(0x20000000aL);
    }

    /** Somebody copied the data directory of another ensemble. */
    @Test
    void membersOfAnotherEnsembleAreRefused() throws Exception {
        store("100000000", "server.1=x:2888:3888\nserver.2=y:2888:3888");
        assertThatThrownBy(this::chosen)
                .isInstanceOf(StartException.class)
                .hasMessageContaining("names other servers than the configuration")
                .hasMessageContaining("delete that file");
    }

    @Test
    void theNoteNamesTheFileThatOverridesTheConfiguration() throws Exception {
        Membership configured = chosen();
        store("100000000", CONFIGURED);
        assertThat(StoredMembership.overrideNote(choose(), configured)).isEmpty();
        store("20000000a", CONFIGURED + "server.3=c:2888:3888");
        assertThat(StoredMembership.overrideNote(choose(), configured).orElseThrow())
                .contains(
                        directory.resolve("version-2/zoo.cfg.dynamic.20000000a").toString(),
                        "zabra rescue");
    }
}
