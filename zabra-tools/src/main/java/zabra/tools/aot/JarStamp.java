package zabra.tools.aot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Says from which jars a cache was made. A training appends the stamp to the cache, where the JVM
 * ignores it. JDK 25.0.3 takes an AOT cache even if the jars have changed.
 *
 * @param jars how many entries at the start of the class path the cache has used
 * @param checksum of their contents, so that their directory and their times do not count
 */
public record JarStamp(int jars, long checksum) {
    private static final byte[] MAGIC = "zabra-jars".getBytes(ISO_8859_1);
    private static final int BYTES = MAGIC.length + Integer.BYTES + Long.BYTES;
    private static final int BUFFER_BYTES = 65_536;

    /** The entries of this JVM's class path. */
    public static List<File> classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(File::new)
                .toList();
    }

    /** The jars of Zabra: bin/zabra puts those of the directory lib before the user's entries. */
    static JarStamp ofInstallation(List<File> classPath) throws IOException {
        String lib = String.valueOf(classPath.getFirst().getParent());
        return of(
                classPath.stream()
                        .distinct()
                        .takeWhile(each -> lib.equals(each.getParent()) && each.isFile())
                        .toList());
    }

    private static JarStamp of(List<File> jars) throws IOException {
        CRC32 checksum = new CRC32();
        long bytes = 0;
        byte[] buffer = new byte[BUFFER_BYTES];
        for (File jar : jars) {
            try (InputStream in = new FileInputStream(jar)) {
                for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                    checksum.update(buffer, 0, length);
                    bytes += length;
                }
            }
        }
        return new JarStamp(jars.size(), bytes << Integer.SIZE | checksum.getValue());
    }

    byte[] bytes() {
        return ByteBuffer.allocate(BYTES).put(MAGIC).putInt(jars).putLong(checksum).array();
    }

    /** Empty if no training of Zabra has made the file. */
    static Optional<JarStamp> read(Path cache) throws IOException {
        ByteBuffer end = ByteBuffer.allocate(BYTES);
        try (FileChannel file = FileChannel.open(cache)) {
            file.read(end, Math.max(0, file.size() - BYTES));
        }
        return Arrays.equals(end.array(), 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                ? Optional.of(
                        new JarStamp(end.getInt(MAGIC.length), end.getLong(BYTES - Long.BYTES)))
                : Optional.empty();
    }

    private List<File> jarsIn(List<File> classPath) {
        return classPath.subList(0, Math.clamp(jars, 0, classPath.size()));
    }

    /** The equals method of a record would link method handles during the start. */
    private boolean fits(List<File> classPath) throws IOException {
        return of(jarsIn(classPath)).checksum == checksum;
    }

    /** The jars that have the same bytes as in the training of this cache: all of them, or none. */
    public static List<File> unchangedJars(Path cache, List<File> classPath) {
        try {
            Optional<JarStamp> stamp = read(cache);
            return stamp.isPresent() && stamp.get().fits(classPath)
                    ? stamp.get().jarsIn(classPath)
                    : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Whether the cache may have classes that the class path does not have now. An unreadable file
     * counts, too.
     *
     * @param isChosen whether a flag names the cache. It matters only for a cache without a stamp.
     *     A named one is the user's own, and is stale if a jar is newer. An unnamed one is the
     *     JDK's, and is never stale.
     */
    public static boolean isOfOtherJars(Path cache, boolean isChosen, List<File> classPath) {
        try {
            Optional<JarStamp> stamp = read(cache);
            if (stamp.isPresent()) {
                return !stamp.get().fits(classPath);
            }
            long made = cache.toFile().lastModified();
            return isChosen
                    && classPath.stream()
                            .anyMatch(jar -> jar.isFile() && jar.lastModified() > made);
        } catch (IOException e) {
            return true;
        }
    }
}
