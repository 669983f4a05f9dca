package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.consensus.quorum.Membership;

class ConfigUpdateTest {
    private static final String MEMBERS =
            """
            server.1=a:2888:3888:participant;0.0.0.0:2181
            server.2=b:2888:3888:participant;0.0.0.0:2181
            """;

    private static final String WRITTEN =
            """
            # Ours
            tickTime=2000
            initLimit=10
            syncLimit=5
            reconfigEnabled=true
            clientPort=2181
            # the three machines
            server.1=a:2888:3888;2181
            server.2=b:2888:\\
              3888;2181
            # the end
            """;

    @TempDir Path directory;

    private Path file() {
        return directory.resolve("zoo.cfg");
    }

    private static Membership members(String version) {
        return Membership.parse(MEMBERS + "version=" + version);
    }

    private boolean write(long sid, String version) throws IOException {
        return new ConfigUpdate(file(), sid, false).write(members(version));
    }

    @Test
    void theMembersMoveToAFileAndAllElseStays() throws IOException {
        Files.writeString(file(), "dataDir=" + directory + "\n" + WRITTEN);
        assertThat(write(1, "100000000")).isTrue();
        Path dynamic = directory.resolve("zoo.cfg.dynamic.100000000");
        assertThat(file())
                .hasContent(
                        """
                        dataDir=%s
                        # Ours
                        tickTime=2000
                        initLimit=10
                        syncLimit=5
                        reconfigEnabled=true
                        # the three machines
                        dynamicConfigFile=%s
                        # the end
                        """
                                .formatted(directory, dynamic));
        assertThat(dynamic).hasContent(MEMBERS);
        assertThat(directory.resolve("zoo.cfg.bak"))
                .hasContent("dataDir=" + directory + "\n" + WRITTEN);
        assertThat(write(1, "100000000")).as("again").isFalse();
        assertThat(write(2, "200000007")).isTrue();
        assertThat(file())
                .content()
                .contains("zoo.cfg.dynamic.200000007\n# the end")
                .doesNotContain("100000000");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).hasSize(4);
        }
        Files.writeString(directory.resolve("myid"), "2");
        EnsembleConfig read =
                new ReadConfig(directory)
                        .text(Files.readString(file()))
                        .config()
                        .ensemble()
                        .orElseThrow();
        assertThat(read.membership()).isEqualTo(members("200000007"));
    }

    @Test
    void filesThatAServerStartedWithStayAsTheyAre() throws IOException {
        Path dynamic = directory.resolve("zoo.cfg.dynamic.100000000");
        Files.writeString(dynamic, MEMBERS);
        String text = "clientPort=2181\ndynamicConfigFile=" + dynamic + "\n";
        Files.writeString(file(), text);
        assertThat(write(1, "100000000")).isFalse();
        assertThat(Files.readString(file())).isEqualTo(text);
        assertThat(Files.readString(dynamic)).isEqualTo(MEMBERS);
    }

    /** With the new members it could not start again. */
    @Test
    void aServerThatWasRemovedKeepsItsFiles() throws IOException {
        Files.writeString(file(), WRITTEN);
        assertThat(write(3, "100000000")).isFalse();
        assertThat(write(1, "0")).as("nobody has agreed on them").isFalse();
        assertThat(file()).hasContent(WRITTEN);
    }

    @Test
    void namesThatAreNotAsciiAreEscaped() throws IOException {
        assertThat(ConfigUpdate.edit("tickTime=1", Path.of("/z\u00fc/zoo.cfg.dynamic.1"), Set.of()))
                .isEqualTo("tickTime=1\ndynamicConfigFile=/z\\u00fc/zoo.cfg.dynamic.1\n");
    }

    @Test
    void anAddressThatOnlyTellsClientsLeavesThePort() throws IOException {
        String text =
                "clientPort=2181@clientPortListenBacklog=7@server.1=a:1:2@peerType=observer@"
                        .replace("@", "\r\n");
        assertThat(ConfigUpdate.edit(text, Path.of("m"), Set.of()))
                .isEqualTo("clientPort=2181\r\nclientPortListenBacklog=7\r\ndynamicConfigFile=m\n");
        assertThat(ConfigUpdate.edit(text, Path.of("m"), Set.of("clientPort", "clientPortAddress")))
                .isEqualTo("clientPortListenBacklog=7\r\ndynamicConfigFile=m\n");
    }

    @Test
    void aHalfDoneChangeOfZooKeeperIsFound() throws IOException {
        Files.writeString(file(), WRITTEN);
        Path next = directory.resolve("zoo.cfg.dynamic.next");
        assertThat(ConfigUpdate.proposed(file(), members("100000000"))).isEmpty();
        Files.writeString(next, MEMBERS + "version=200000000");
        assertThat(ConfigUpdate.proposed(file(), members("100000000")))
                .contains(members("200000000"));
        assertThat(write(1, "100000000")).isTrue();
        assertThat(next).exists();
        assertThat(write(1, "200000000")).isTrue();
        assertThat(next).doesNotExist();
    }

    @Test
    void serverLinesWithThePrefixMoveToo() throws IOException {
        Files.writeString(file(), WRITTEN.replace("server.", "zookeeper.server."));
        assertThat(write(1, "100000000")).isTrue();
        assertThat(file()).content().contains("dynamicConfigFile=").doesNotContain("server.1");
    }
}
