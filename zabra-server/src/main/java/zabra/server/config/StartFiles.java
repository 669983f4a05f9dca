package zabra.server.config;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.network.sasl.SaslOptions;

/** The files beside its configuration that a server reads at its start. */
public final class StartFiles {

    private static final int BYTES_MAX = 1 << 20;

    /** The scripts read these files, which lie beside zoo.cfg. */
    private static final List<String> ENVIRONMENT =
            List.of("java.env", "zookeeper-env.sh", "environment");

    private static final Pattern NAMED_IN_JAAS =
            Pattern.compile(
                    "(keyTab|usersDirectory)\\s*=\\s*([\"']?)(?:(?:FILE|file):)?(.+?)\\2(?=[\\s;])");

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    private StartFiles() {}

    /** The checksums of what the environment files do. */
    public static Map<Path, String> environment(Optional<Path> config) {
        Map<Path, String> sums = new LinkedHashMap<>();
        config.stream()
                .flatMap(file -> ENVIRONMENT.stream().map(file::resolveSibling))
                .forEach(file -> sums.put(file, checksum(file, FileMeaning::ofEnvironment)));
        return sums;
    }

    /** The checksums of the JAAS files and of their users, and perhaps of their keytabs. */
    public static Map<Path, String> logins(ServerConfig config, boolean withKeytabs) {
        Map<Path, String> sums = new LinkedHashMap<>();
        jaasFiles(config)
                .forEach(file -> {
                    sums.put(file, checksum(file, FileMeaning::ofJaas));
                    sums.putAll(checksums(namedIn(file, withKeytabs)));
                });
        return sums;
    }

    private static Stream<Path> jaasFiles(ServerConfig config) {
        return Stream.of(
                        config.auth().sasl().map(SaslOptions::jaasFile),
                        config.ensemble()
                                .flatMap(own -> own.ports().sasl())
                                .map(QuorumSaslOptions::jaasFile))
                .flatMap(Optional::stream)
                .distinct();
    }

    /** The checksums of the files that a reload applies. */
    public static Map<Path, String> reloaded(ServerConfig config) {
        Map<Path, String> sums = logins(config, false);
        sums.putAll(checksums(config.origin().file().stream()));
        return sums;
    }

    private static Stream<Path> namedIn(Path jaas, boolean withKeytabs) {
        return NAMED_IN_JAAS
                .matcher(textOf(jaas))
                .results()
                .filter(found -> withKeytabs || !found.group(1).equals("keyTab"))
                .map(found -> Path.of(expand(found.group(3))));
    }

    /** The names of the system properties that the JAAS files use, such as for a password. */
    public static List<String> loginProperties(ServerConfig config) {
        return jaasFiles(config)
                .flatMap(file -> PROPERTY.matcher(textOf(file)).results())
                .map(found -> found.group(1))
                .toList();
    }

    /** An unreadable file counts as empty, because the reader of the logins reports that file. */
    private static String textOf(Path jaas) {
        try {
            return new String(read(jaas), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /** A JAAS file may name system properties. */
    private static String expand(String text) {
        return PROPERTY.matcher(text.replace("${/}", File.separator))
                .replaceAll(
                        name -> Matcher.quoteReplacement(System.getProperty(name.group(1), "")));
    }

    public static List<Path> changed(Map<Path, String> before, Map<Path, String> now) {
        return now.keySet().stream()
                .filter(file -> !Objects.equals(now.get(file), before.get(file)))
                .toList();
    }

    /** The checksums of small files. */
    public static Map<Path, String> checksums(Stream<Path> files) {
        Map<Path, String> sums = new LinkedHashMap<>();
        files.forEach(file -> sums.put(file, checksum(file, text -> text)));
        return sums;
    }

    private static String checksum(Path file, UnaryOperator<String> meaning) {
        try {
            if (Files.isDirectory(file)) {
                try (Stream<Path> inside = Files.list(file)) {
                    return checksums(inside.filter(Files::isRegularFile).sorted()).toString();
                }
            }
            CRC32C sum = new CRC32C();
            sum.update(
                    meaning.apply(new String(read(file), StandardCharsets.ISO_8859_1))
                            .getBytes(StandardCharsets.ISO_8859_1));
            return Long.toString(sum.getValue());
        } catch (IOException e) {
            return "unreadable";
        }
    }

    /** A missing file and a pipe count as empty. */
    private static byte[] read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return new byte[0];
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(BYTES_MAX);
        }
    }
}
