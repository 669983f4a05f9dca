package zabra.server.data;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.server.config.DataDirs;
import zabra.server.config.IdentityConfig;
import zabra.server.config.TextFile;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;

/**
 * Checks that a data directory belongs to this server, by its files {@code myid} and {@code
 * cluster}. It writes them into a new directory. A server with another server's data would break
 * that server's votes and acknowledgements.
 */
public final class DirectoryIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryIdentity.class);
    private static final String MYID = "myid";
    private static final String CLUSTER = "cluster";

    private final DataDirs dirs;

    private DirectoryIdentity(DataDirs dirs) {
        this.dirs = dirs;
    }

    /**
     * Checks the owner, and writes missing files. The directories must be locked.
     *
     * @throws StorageException if the directory is another's; nothing was changed
     */
    public static void check(DataDirs dirs, IdentityConfig identity) throws IOException {
        verify(dirs, identity);
        DirectoryIdentity owner = new DirectoryIdentity(dirs);
        if (!identity.cluster().isEmpty() && owner.read(CLUSTER) == null) {
            owner.write(CLUSTER, identity.cluster());
        }
        if (identity.member().isPresent() && owner.read(MYID) == null) {
            owner.write(MYID, Long.toString(identity.member().getAsLong()));
        }
    }

    /** Like {@link #check}, but it writes nothing and needs no lock. */
    public static void verify(DataDirs dirs, IdentityConfig identity) throws IOException {
        DirectoryIdentity owner = new DirectoryIdentity(dirs);
        boolean cluster = !identity.cluster().isEmpty();
        String known = owner.read(CLUSTER);
        if (cluster && known != null && !known.equals(identity.cluster())) {
            throw refused(
                    dirs.data()
                            + " belongs to cluster "
                            + known
                            + ", and this server to cluster "
                            + identity.cluster()
                            + ": mount the right volume, or correct cluster.name; to move this data"
                            + " to the other cluster for good, delete "
                            + dirs.data().resolve(CLUSTER));
        }
        owner.verifyMember(identity);
    }

    /** The cluster that has used the directory; empty if that is unknown. */
    public static String cluster(DataDirs dirs) throws IOException {
        String known = new DirectoryIdentity(dirs).read(CLUSTER);
        return known == null ? "" : known;
    }

    private void verifyMember(IdentityConfig identity) throws IOException {
        OptionalLong member = identity.member();
        if (member.isEmpty()) {
            return;
        }
        String known = read(MYID);
        String name = "by its name " + identity.memberName();
        if (known == null && hasHistory()) {
            throw refused(
                    dirs.data()
                            + " holds data but no myid, so its owner is unknown; this server is"
                            + " member "
                            + member.getAsLong()
                            + " "
                            + name
                            + ": if the data belongs to this member, write that number into "
                            + dirs.data().resolve(MYID));
        }
        if (known != null && !known.equals(Long.toString(member.getAsLong()))) {
            throw refused(
                    dirs.data()
                            + " belongs to member "
                            + known
                            + " ("
                            + dirs.data().resolve(MYID)
                            + "), and this server is member "
                            + member.getAsLong()
                            + " "
                            + name
                            + ": mount the volume of this member, or an empty one if its data is"
                            + " not needed: the server will then copy the state of the others");
        }
    }

    private boolean hasHistory() throws IOException {
        return hasFiles(dirs.snapshotFiles()) || hasFiles(dirs.logFiles());
    }

    /** Ignores files without data, such as locks. */
    private static boolean hasFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, "{snapshot.*,log.*,*Epoch}")) {
            return files.iterator().hasNext();
        }
    }

    /** The first line; null if there is no such file. */
    private String read(String name) throws IOException {
        Path file = dirs.data().resolve(name);
        if (!Files.exists(file)) {
            return null;
        }
        return TextFile.firstLine(file);
    }

    private void write(String name, String line) throws IOException {
        FileSystemDisk disk = new FileSystemDisk(dirs.data(), dirs.autocreate());
        byte[] text = (line + "\n").getBytes(StandardCharsets.US_ASCII);
        DurableFiles.replace(disk, name, text);
        LOG.info("Wrote {}: {}", dirs.data().resolve(name), line);
    }

    private static StorageException refused(String message) {
        return new StorageException(StorageException.Kind.MISPLACED, message);
    }
}
