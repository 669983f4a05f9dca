package zabra.network.sasl;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import zabra.json.EditedLines;

/** Reads a directory that has a password file for each user, as Kubernetes mounts a Secret. */
public final class UsersDirectory {
    /** The names that editors and package managers give to a copy of a file. */
    private static final Pattern COPY =
            Pattern.compile("#.*#|.*(~|\\.(bak|orig|swp|save|rpmnew|rpmsave|dpkg-\\w+))");

    /** A password file is wrong. The message names the file, and so a user. */
    public static final class WrongFileException extends IOException {
        private static final long serialVersionUID = 1;

        private final String directory;

        private WrongFileException(Path file, String problem, Throwable cause) {
            super(file + " " + problem, cause);
            directory = String.valueOf(file.getParent());
        }

        /** The message for people who may not know the users. */
        public String withoutUser() {
            return "a password file in "
                    + directory
                    + " is wrong. zabra reload --dry-run names the file";
        }
    }

    private UsersDirectory() {}

    /**
     * Passwords by user. It skips hidden files, because Kubernetes adds some, and editors' copies.
     */
    static Map<String, String> read(Path directory, Consumer<String> warnings) throws IOException {
        if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
            throw new IOException(
                    "usersDirectory in the JAAS file must be a readable directory: " + directory);
        }
        Map<String, String> users = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[!.]*")) {
            for (Path file : files) {
                String user = file.getFileName().toString();
                if (COPY.matcher(user).matches()) {
                    warnings.accept(
                            file + " is named like a copy, so it makes no user. Delete the file.");
                } else {
                    users.put(user, password(file, warnings));
                }
            }
        }
        return users;
    }

    private static String password(Path file, Consumer<String> warnings) throws IOException {
        List<String> lines;
        try {
            lines = EditedLines.text(file).lines().filter(line -> !line.isBlank()).toList();
        } catch (IOException e) {
            throw new WrongFileException(
                    file, "must be a readable file with a password in UTF-8", e);
        }
        if (lines.size() != 1) {
            throw new WrongFileException(
                    file, "must have one line, with the password of this user", null);
        }
        String password = lines.getFirst();
        if (password.matches("\\h.*|.*\\h")) {
            warnings.accept(
                    "The password in "
                            + file
                            + " begins or ends with a space, which is a part of the password.");
        }
        if (password.startsWith("# ")) {
            warnings.accept(
                    file
                            + " has no comments, so the sign # is a part of the password. To remove"
                            + " the user, delete the file.");
        }
        return password;
    }
}
