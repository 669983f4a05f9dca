package zabra.server.serving.start;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Recognizes the jars in {@code lib} that a deployment tool has copied again. Such a jar has a new
 * time, but the content that the server has started with. The first comparison takes the checksums,
 * so that the start does not wait for them. Thread-safe.
 */
public final class CopiedJars {
    private record Seen(String stamp, long checksum) {}

    private final ProgramFiles atStart;
    private final Map<Path, Seen> originals = new HashMap<>();
    private final Map<Path, Seen> latest = new HashMap<>();

    public CopiedJars(ProgramFiles atStart) {
        this.atStart = atStart;
    }

    /**
     * Copies {@code now}, and gives each jar whose content is unchanged its stamp from the start.
     */
    public synchronized ProgramFiles ignoreIn(ProgramFiles now) {
        Map<Path, String> stamps = new TreeMap<>(now.stamps());
        stamps.replaceAll((file, stamp) ->
                isJar(file) && isOriginal(file, stamp)
                        ? atStart.stamps().getOrDefault(file, stamp)
                        : stamp);
        return new ProgramFiles(stamps);
    }

    private static boolean isJar(Path file) {
        return file.toString().endsWith(".jar") && file.resolveSibling("").endsWith("lib");
    }

    private boolean isOriginal(Path jar, String stamp) {
        Optional<Seen> seen =
                Optional.ofNullable(latest.get(jar))
                        .filter(last -> last.stamp.equals(stamp))
                        .or(() -> read(jar, stamp));
        if (seen.isEmpty()) {
            return false;
        }
        latest.put(jar, seen.get());
        if (stamp.equals(atStart.stamps().get(jar))) {
            originals.putIfAbsent(jar, seen.get());
        }
        return originals.containsKey(jar) && originals.get(jar).checksum == seen.get().checksum;
    }

    /** Empty if the jar cannot be read, or changes meanwhile. */
    private static Optional<Seen> read(Path jar, String stamp) {
        CRC32C sum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(jar), sum)) {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            return Optional.empty();
        }
        return ProgramFiles.stamp(jar)
                .filter(stamp::equals)
                .map(_ -> new Seen(stamp, sum.getValue()));
    }
}
