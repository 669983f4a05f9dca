package zabra.cli.launcher;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import zabra.tools.aot.JarStamp;

/**
 * Finds a missing or damaged jar of the server. The JVM skips such a jar without a word, and the
 * server would fail only when it needs a class, for example for its first TLS connection. The
 * search for a missing jar uses only the JDK.
 */
public final class ServerJars {

    /**
     * A jar, and one of its classes. The class identifies the jar, because users may replace a jar
     * with another version.
     */
    record Jar(String name, String className) {}

    /**
     * The jars of other commands are not listed, nor are BoringSSL and the native part of epoll.
     */
    static final List<Jar> NEEDED =
            List.of(
                    new Jar("jackson-core", "tools.jackson.core.JsonToken"),
                    new Jar("jctools-core", "org.jctools.queues.MessagePassingQueue"),
                    new Jar("logback-classic", "ch.qos.logback.classic.Logger"),
                    new Jar("logback-core", "ch.qos.logback.core.Appender"),
                    new Jar("netty-buffer", "io.netty.buffer.ByteBuf"),
                    new Jar("netty-codec-base", "io.netty.handler.codec.ByteToMessageDecoder"),
                    new Jar("netty-codec-http", "io.netty.handler.codec.http.HttpRequest"),
                    new Jar("netty-common", "io.netty.util.AttributeKey"),
                    new Jar("netty-handler", "io.netty.handler.ssl.SslHandler"),
                    new Jar("netty-resolver", "io.netty.resolver.AddressResolver"),
                    new Jar("netty-transport", "io.netty.channel.Channel"),
                    new Jar("netty-transport-classes-epoll", "io.netty.channel.epoll.Epoll"),
                    new Jar("netty-transport-native-unix-common", "io.netty.channel.unix.Errors"),
                    new Jar(
                            "prometheus-metrics-config",
                            "io.prometheus.metrics.config.EscapingScheme"),
                    new Jar(
                            "prometheus-metrics-exposition-textformats",
                            "io.prometheus.metrics.expositionformats.ExpositionFormats"),
                    new Jar(
                            "prometheus-metrics-model",
                            "io.prometheus.metrics.model.snapshots.Labels"),
                    new Jar("slf4j-api", "org.slf4j.Logger"),
                    new Jar("snappy-java", "org.xerial.snappy.SnappyOutputStream"),
                    new Jar("zabra-admin", "zabra.admin.findings.Finding"),
                    new Jar("zabra-cli", "zabra.cli.Main"),
                    new Jar("zabra-consensus", "zabra.consensus.zab.Zab"),
                    new Jar("zabra-console", "zabra.console.ConsoleFiles"),
                    new Jar("zabra-json", "zabra.json.JsonObject"),
                    new Jar("zabra-network", "zabra.network.tls.Certificates"),
                    new Jar("zabra-peer", "zabra.peer.Peer"),
                    new Jar("zabra-protocol", "zabra.protocol.txn.Txn"),
                    new Jar("zabra-recovery", "zabra.recovery.Rules"),
                    new Jar("zabra-server", "zabra.server.ZabraServer"),
                    new Jar("zabra-storage", "zabra.storage.TxnLog"),
                    new Jar("zabra-tools", "zabra.tools.aot.JarStamp"),
                    new Jar("zabra-tree", "zabra.tree.DataTree"),
                    new Jar("zabra-wire", "zabra.protocol.Stat"));

    private static final String ADVICE = ". Install Zabra again.";

    private ServerJars() {}

    /** Looks for one class of each jar. That is fast enough for each start. */
    public static Optional<String> findMissing() {
        return findMissing(ServerJars.class.getClassLoader());
    }

    static Optional<String> findMissing(ClassLoader loader) {
        for (Jar jar : NEEDED) {
            if (loader.getResource(classFile(jar)) == null) {
                return Optional.of("The jar " + jar.name + " is missing or damaged" + ADVICE);
            }
        }
        return Optional.empty();
    }

    /**
     * Also reads each jar, compares its files with their checksums, and looks for a second version
     * beside it. A training has done that before it made a cache. So this method need not unpack
     * the jars that are unchanged since the training of this command's cache.
     */
    public static Optional<String> findDamaged() {
        String cache = System.getProperty(StaleCache.OF_COMMAND);
        return findDamaged(
                ServerJars.class.getClassLoader(),
                cache == null
                        ? List.of()
                        : JarStamp.unchangedJars(Path.of(cache), JarStamp.classPath()));
    }

    static Optional<String> findDamaged(ClassLoader loader, List<File> intact) {
        return findMissing(loader)
                .or(() ->
                        NEEDED.parallelStream()
                                .flatMap(jar -> damage(jar, loader, intact).stream())
                                .findFirst());
    }

    private static String classFile(Jar jar) {
        return jar.className.replace('.', '/').concat(".class");
    }

    private static Optional<String> damage(Jar jar, ClassLoader loader, List<File> intact) {
        try {
            List<Path> files = new ArrayList<>();
            for (URL each : Collections.list(loader.getResources(classFile(jar)))) {
                if (each.openConnection() instanceof JarURLConnection inJar) {
                    files.add(Path.of(inJar.getJarFileURL().toURI()));
                }
            }
            if (!files.isEmpty() && !intact.contains(files.getFirst().toFile())) {
                read(files.getFirst());
            }
            return secondVersion(jar, files);
        } catch (IOException | URISyntaxException e) {
            return Optional.of("The jar " + jar.name + " is damaged: " + e.getMessage() + ADVICE);
        }
    }

    /**
     * In one directory, the names decide which jar wins, so the server may get a mix of two
     * versions. The jars of CLASSPATH do no harm, because they come after Zabra's own.
     *
     * @param files the jars that have the class, in the order of the class path
     */
    private static Optional<String> secondVersion(Jar jar, List<Path> files) {
        return files.stream()
                .skip(1)
                .filter(other ->
                        other.resolveSibling("").equals(files.getFirst().resolveSibling("")))
                .findFirst()
                .map(other ->
                        "Both %s and %s have the class %s, so the server may mix two versions. Remove the jar that has not come with Zabra."
                                .formatted(files.getFirst(), other.getFileName(), jar.className));
    }

    private static void read(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                CRC32 sum = new CRC32();
                try (InputStream in = new CheckedInputStream(zip.getInputStream(entry), sum)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
                if (sum.getValue() != entry.getCrc()) {
                    throw new ZipException(entry.getName() + " has a wrong checksum");
                }
            }
        }
    }
}
