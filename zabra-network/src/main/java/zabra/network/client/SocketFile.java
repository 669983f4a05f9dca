package zabra.network.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * One file of a Unix domain socket. A later socket with the same name is another file.
 *
 * @param key the device and the inode
 * @param made the time of the last change, because a later file can get the same inode
 */
public record SocketFile(Path path, Object key, FileTime made) {

    /** Empty if the path is missing, a link, or an ordinary file. */
    public static Optional<SocketFile> at(Path path) {
        try {
            BasicFileAttributes found =
                    Files.readAttributes(
                            path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isOther()
                    ? Optional.of(new SocketFile(path, found.fileKey(), found.lastModifiedTime()))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether the path still leads to this file. */
    public boolean isInPlace() {
        return at(path).equals(Optional.of(this));
    }

    /** Whether no process listens at this socket. A process that is frozen still listens. */
    public boolean isDead() {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(path));
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** Deletes this file, but no other file that has taken its name. */
    public void delete() throws IOException {
        if (isInPlace()) {
            Files.deleteIfExists(path);
        }
    }
}
