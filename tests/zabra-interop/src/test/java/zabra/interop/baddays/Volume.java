package zabra.interop.baddays;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import zabra.interop.ensemble.Namespaces;

/** A file system in memory for one server, so that no server waits for the disk of another. */
public final class Volume implements AutoCloseable {
    private static final long BYTES = 2L << 30;
    private static final long SLACK_BYTES = 16L << 20;

    private final Path directory;
    private final Thread atExit = new Thread(this::unmount, "unmount");

    public Volume(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Namespaces.run(
                List.of(
                        "mount",
                        "-t",
                        "tmpfs",
                        "-o",
                        "size=" + BYTES,
                        "tmpfs",
                        directory.toString()));
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Takes all free space. */
    void fill() throws IOException {
        resize(BYTES - Files.getFileStore(directory).getUnallocatedSpace() + SLACK_BYTES);
        try (OutputStream filler = Files.newOutputStream(directory.resolve("filler"))) {
            byte[] block = new byte[1 << 16];
            for (long written = 0; written <= 2 * SLACK_BYTES; written += block.length) {
                filler.write(block);
            }
        } catch (IOException e) {
            if (Files.getFileStore(directory).getUsableSpace() == 0) {
                return;
            }
            throw e;
        }
        Harm.verify(false, "a write to " + directory + " fails");
    }

    void free() throws IOException {
        resize(BYTES);
        Files.delete(directory.resolve("filler"));
    }

    /** Leaves only this file, as on a new disk. */
    void deleteAllBut(String name) throws IOException {
        List<Path> kept = List.of(directory, directory.resolve(name));
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!kept.contains(file)) {
                    Files.delete(file);
                }
            }
        }
    }

    private void resize(long bytes) throws IOException {
        Namespaces.run(List.of("mount", "-o", "remount,size=" + bytes, directory.toString()));
    }

    private void unmount() {
        try {
            Namespaces.run(List.of("umount", "--lazy", directory.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(atExit);
        unmount();
    }
}
