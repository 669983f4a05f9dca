package zabra.network.sasl;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads a directory that has a password file for each user, as Kubernetes mounts a Secret. */
final class UsersDirectory {
    private UsersDirectory() {}

    /** Passwords by user. It skips hidden files, because Kubernetes adds some. */
    static Map<String, String> read(Path directory) throws IOException {
        if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
            throw new IOException(
                    "usersDirectory in the JAAS file must be a readable directory: " + directory);
        }
        Map<String, String> users = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[!.]*")) {
            for (Path file : files) {
                users.put(file.getFileName().toString(), password(file));
            }
        }
        return users;
    }

    private static String password(Path file) throws IOException {
        String text;
        try {
            text = Files.readString(file);
        } catch (IOException e) {
            throw new IOException(file + " must be a readable file with a password in UTF-8", e);
        }
        if (text.isBlank() || text.lines().count() != 1) {
            throw new IOException(file + " must have one line, with the password of this user");
        }
        return text.lines().findFirst().orElseThrow();
    }
}
