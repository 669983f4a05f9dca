package zabra.tools.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;

/** Gives files that root has created to the server's user. */
public final class FileOwner {
    private FileOwner() {}

    /**
     * Gives the file the owner and group of the directory. Only root can; for others it does
     * nothing.
     */
    public static void copy(Path directory, Path file) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(
                        file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (view == null || !"root".equals(System.getProperty("user.name"))) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(directory, PosixFileAttributes.class);
        if (!view.getOwner().equals(wanted.owner())) {
            view.setGroup(wanted.group());
            view.setOwner(wanted.owner());
        }
    }
}
