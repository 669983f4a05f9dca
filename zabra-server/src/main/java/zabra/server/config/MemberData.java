package zabra.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.protocol.Zxid;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.MembershipFiles;
import zabra.storage.StoredHistory;

/**
 * A data directory that a member of an ensemble has used. If a single server writes there, its data
 * differs from that of the other members under the same zxids.
 *
 * @param members the file of the stored members, if there is one
 */
record MemberData(Path dataDir, Optional<String> members) {
    /** Empty for a new directory, also with a restored archive, and for that of a single server. */
    static Optional<MemberData> in(Path dataDir) {
        Path files = new DataDirs(dataDir, dataDir, false).snapshotFiles();
        if (!Files.isDirectory(files)) {
            return Optional.empty();
        }
        try {
            FileSystemDisk disk = FileSystemDisk.forReading(files);
            Optional<String> members =
                    new MembershipFiles(disk).read().map(MembershipFiles.Stored::file);
            boolean joined = EpochFiles.exist(disk) && Files.exists(dataDir.resolve("myid"));
            return members.isPresent() || joined
                    ? Optional.of(new MemberData(dataDir, members))
                    : Optional.empty();
        } catch (IOException e) {
            // No server starts on a directory that it cannot read, and the start says why.
            return Optional.empty();
        }
    }

    /**
     * Also finds the restored archive of an ensemble beside a {@code myid}, by the epoch in its
     * zxids. People do restore such an archive on a single server, so it only counts if a file of
     * the configuration is empty.
     */
    static Optional<MemberData> inOrRestored(DataDirs dirs) {
        Optional<MemberData> used = in(dirs.data());
        if (used.isPresent() || !Files.exists(dirs.data().resolve("myid"))) {
            return used;
        }
        return hasEpoch(dirs.snapshotFiles()) || hasEpoch(dirs.logFiles())
                ? Optional.of(new MemberData(dirs.data(), Optional.empty()))
                : Optional.empty();
    }

    private static boolean hasEpoch(Path directory) {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try {
            FileSystemDisk disk = FileSystemDisk.forReading(directory);
            StoredHistory files = new StoredHistory(disk, disk);
            return Stream.concat(files.snapshots().stream(), files.logs().stream())
                    .anyMatch(file -> Zxid.epoch(file.zxid()) > 0);
        } catch (IOException e) {
            // The start says why it cannot read the directory.
            return false;
        }
    }

    /** Why the server does not start, and how to get the lines of the members back. */
    String refusal() {
        return dataDir
                + " has the data of a member of an ensemble, so the server does not start alone."
                + " Copy the server lines from "
                + members.map(file -> file + " or from ").orElse("")
                + "another server. If this server has already run alone, also move its version-2"
                + " aside, so that it copies the data of the others";
    }

    /** For a configuration that says clearly that the server runs alone. */
    String warning() {
        return "This server runs alone, but "
                + dataDir
                + " has the data of a member of an ensemble. If you did not want that, stop it,"
                + " move its version-2 aside, and add the server lines. Otherwise delete *Epoch and"
                + " zoo.cfg.dynamic.* in its version-2, which ends this warning";
    }
}
