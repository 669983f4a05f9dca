package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;

/**
 * The fuzzer's target for {@code zoo.cfg}. The reader returns a configuration, or throws {@link
 * ConfigException}. What follows {@link #DYNAMIC} in an input is the dynamic file, and also the
 * membership in a packet of another server.
 *
 * <p>The reader resolves no names. Two keys make it open files, and the target overrides both, so
 * it stays in its temporary directory.
 */
public final class ZooCfgFuzzTest {
    private static final String DYNAMIC = "\n--\n";
    private static final String SINGLE = "clientPort=2181\ntickTime=2000\n";
    private static final String MEMBER = "tickTime=2000\ninitLimit=10\nsyncLimit=5\n";
    private static final String SERVERS =
"""
server.1=127.0.0.1:2888:3888:participant;0.0.0.0:2181
server.2=[::1]:2889:3889;2182
server.3=localhost:2890:3890:observer
group.1=1:2
weight.1=2
""";

    /** The fuzzer's JVM has a temporary directory of its own. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        read(Path.of(System.getProperty("java.io.tmpdir")), input);
    }

    @Test
    void theTargetReadsOnlyItsOwnFiles(@TempDir Path directory) throws IOException {
        String text = MEMBER + "dataDir=missing\ndynamicConfigFile=missing" + DYNAMIC + SERVERS;
        assertThat(read(directory, text.getBytes(StandardCharsets.ISO_8859_1))).isTrue();
    }

    private static boolean read(Path directory, byte[] input) throws IOException {
        String[] texts = new String(input, StandardCharsets.ISO_8859_1).split(DYNAMIC, 2);
        String members = texts.length > 1 ? texts[1] : "";
        try {
            Membership.parse(members);
        } catch (InvalidMembershipException e) {
            // The reader must refuse such a file in its own way.
        }
        write(directory.resolve("myid"), "1");
        Path file = write(directory.resolve("zoo.cfg"), texts[0]);
        List<String> overrides = new ArrayList<>(List.of("dataDir=" + directory));
        if (namesDynamicFile(file)) {
            overrides.add(
                    "dynamicConfigFile=" + write(directory.resolve("zoo.cfg.dynamic"), members));
        }
        try {
            ConfigReader.of(Map.of(), new Properties()).read(file, overrides);
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }

    private static boolean namesDynamicFile(Path file) {
        try {
            return ConfigFile.read(file).stream()
                    .anyMatch(line -> line.name().contains("dynamicConfigFile"));
        } catch (IOException | IllegalArgumentException e) {
            return true;
        }
    }

    private static Path write(Path file, String text) throws IOException {
        // Some file systems sync a file that is overwritten.
        Files.deleteIfExists(file);
        return Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    }

    public static List<byte[]> seeds() {
        List<String> seeds = new ArrayList<>();
        seeds.add(MEMBER + "reconfigEnabled=true\ndynamicConfigFile=d" + DYNAMIC + SERVERS);
        seeds.add(SINGLE + "# a comment\nssl.keyStore.password : \"a\\\n  b\\u0041\"\r\n");
        String secure = "tls.certificate=c\ntls.key=k\ntls.authority=a\n";
        for (String name : KeyCatalog.names()) {
            seeds.add(SINGLE + name + "=2147483647\n");
            seeds.add(MEMBER + SERVERS + name + "=true\n");
            seeds.add(MEMBER + SERVERS + secure + name + "=1\n");
        }
        return seeds.stream().map(text -> text.getBytes(StandardCharsets.ISO_8859_1)).toList();
    }
}
