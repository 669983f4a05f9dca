package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who belongs to the ensemble, in the form in which ZooKeeper stores it: the membership in force in
 * {@code zoo.cfg.dynamic.VERSION}, without its version, and a change that is not committed yet in
 * {@code zoo.cfg.dynamic.next}. There are no such files as long as the membership never changed.
 * One thread.
 */
public final class MembershipFiles {
    private static final String PREFIX = "zoo.cfg.dynamic.";
    private static final String NEXT = PREFIX + "next";
    private static final int HEX = 16;

    /** Files of so many versions are kept: the present one, and the one before. */
    private static final int VERSIONS_KEPT = 2;

    private final Disk disk;

    public MembershipFiles(Disk snapshots) {
        disk = snapshots;
    }

    /**
     * What was stored.
     *
     * @param file the name of the first file
     * @param version that of the membership in force
     * @param current its lines, without the version
     * @param next the text of the proposed membership, with its version
     */
    public record Stored(String file, long version, String current, Optional<String> next) {}

    /** The name of the file that has this version of the members. */
    public static String name(long version) {
        return PREFIX + Long.toHexString(version);
    }

    /** Reads the files; empty if there are none. */
    public Optional<Stored> read() throws IOException {
        List<Long> versions = versions();
        if (versions.isEmpty()) {
            return Optional.empty();
        }
        long version = versions.getLast();
        String file = name(version);
        return Optional.of(
                new Stored(
                        disk.describe(file),
                        version,
                        text(file),
                        disk.exists(NEXT) ? Optional.of(text(NEXT)) : Optional.empty()));
    }

    /** The stored versions, the greatest last. */
    private List<Long> versions() throws IOException {
        List<Long> versions = new ArrayList<>();
        for (String name : disk.list()) {
            if (name.startsWith(PREFIX)) {
                try {
                    versions.add(Long.parseLong(name.substring(PREFIX.length()), HEX));
                } catch (NumberFormatException e) {
                    // The proposed one, or an unfinished file.
                }
            }
        }
        versions.sort(null);
        return versions;
    }

    private String text(String name) throws IOException {
        try (DiskFile file = disk.openForRead(name)) {
            byte[] bytes = new byte[Math.toIntExact(disk.size(name))];
            int length = 0;
            int count = 0;
            while (count >= 0 && length < bytes.length) {
                length += count;
                count = file.read(length, bytes, length, bytes.length - length);
            }
            return new String(bytes, 0, length, StandardCharsets.UTF_8);
        }
    }

    /**
     * Stores both; durable when this returns.
     *
     * @param current the lines of the membership in force, without its version
     * @param next the text of the proposed membership, with its version
     */
    public void write(long version, String current, Optional<String> next) throws IOException {
        String file = name(version);
        if (!disk.exists(file)) {
            write(file, current);
        }
        if (next.isPresent()) {
            write(NEXT, next.get());
        } else if (disk.exists(NEXT)) {
            disk.delete(NEXT);
        }
        List<Long> versions = versions();
        for (long old : versions.subList(0, Math.max(0, versions.size() - VERSIONS_KEPT))) {
            disk.delete(name(old));
        }
        disk.syncDirectory();
    }

    private void write(String name, String text) throws IOException {
        DurableFiles.replace(disk, name, text.getBytes(StandardCharsets.UTF_8));
    }
}
