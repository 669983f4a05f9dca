package zabra.testkit;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Runs servers in this JVM. Their class loader sees only the JDK and the jars inside the test kit's
 * jar, so the application's Netty and logging do not meet the server's.
 */
final class IsolatedHost extends Host {
    private static final String BUNDLE = "META-INF/zabra-server/";

    private final ClassLoader loader;
    private final UnaryOperator<String> servers;

    @SuppressWarnings("unchecked") // ServerHost has this type.
    IsolatedHost() throws IOException {
        Path directory = temporary(Files.createTempDirectory("zabra-testkit-"));
        Path services =
                temporary(
                        Files.createDirectory(
                                temporary(Files.createDirectory(directory.resolve("META-INF")))
                                        .resolve("services")));
        temporary(
                Files.writeString(
                        services.resolve("org.slf4j.spi.SLF4JServiceProvider"),
                        "zabra.testkit.host.MemoryLog"));
        List<URL> urls =
                new ArrayList<>(List.of(directory.toUri().toURL(), location().toUri().toURL()));
        for (Path entry : Files.isDirectory(location()) ? classPath() : unpack(directory)) {
            urls.add(entry.toUri().toURL());
        }
        loader =
                new URLClassLoader(
                        "zabra-server",
                        urls.toArray(URL[]::new),
                        ClassLoader.getPlatformClassLoader());
        try {
            servers =
                    (UnaryOperator<String>)
                            loader.loadClass("zabra.testkit.host.ServerHost")
                                    .getConstructor()
                                    .newInstance();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException("cannot load the server from " + location(), e);
        }
    }

    private static Path temporary(Path file) {
        file.toFile().deleteOnExit();
        return file;
    }

    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    private static List<Path> unpack(Path directory) throws IOException {
        List<Path> jars = new ArrayList<>();
        try (ZipFile kit = new ZipFile(location().toFile())) {
            for (ZipEntry entry :
                    kit.stream()
                            .filter(each ->
                                    each.getName().startsWith(BUNDLE)
                                            && each.getName().endsWith(".jar"))
                            .toList()) {
                Path jar = temporary(directory.resolve(jars.size() + ".jar"));
                Files.copy(kit.getInputStream(entry), jar);
                jars.add(jar);
            }
        }
        return jars;
    }

    /**
     * Uses a new thread: the servers' threads inherit its class loader, and an interrupt of the
     * test does not reach it.
     */
    @Override
    String execute(String command) {
        try {
            return CompletableFuture.supplyAsync(
                            () -> servers.apply(command),
                            task -> {
                                Thread thread = new Thread(task, "zabra-testkit-host");
                                thread.setContextClassLoader(loader);
                                thread.start();
                            })
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IllegalStateException refusal
                    ? refusal
                    : new IllegalStateException(e.getCause());
        }
    }
}
