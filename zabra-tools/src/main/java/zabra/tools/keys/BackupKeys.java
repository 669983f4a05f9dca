package zabra.tools.keys;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import zabra.json.EditedLines;
import zabra.storage.DurableFiles;
import zabra.storage.FailureText;
import zabra.tools.settings.WrongSettingException;

/**
 * The secret keys that a user has given. The first one encrypts, and all decrypt. No message shows
 * one. Immutable.
 */
public final class BackupKeys {
    /** The variable with the path of a key file. */
    public static final String FILE_VARIABLE = "ZABRA_BACKUP_KEY_FILE";

    /** The variable with the keys themselves. */
    public static final String VARIABLE = "ZABRA_BACKUP_KEY";

    /** The first bytes of an encrypted file. */
    public static final String MAGIC = "age-";

    /** The first bytes of a file of {@code age --armor}. */
    public static final String ARMOR_MAGIC = "----";

    private static final String ARMOR = "-----BEGIN AGE ENCRYPTED FILE-----";

    public static final BackupKeys NONE = new BackupKeys(List.of(), "", null);

    private static final String KEY_START = "AGE-SECRET-KEY-";
    private static final int FILE_BYTES_MAX = 1 << 16;
    private static final String HOW =
            "Give its key with --key-file, " + FILE_VARIABLE + " or " + VARIABLE;

    /**
     * A comment ends with its line. But the heading of {@link #newEntry} ends before its key,
     * because a vault or an unquoted variable may have joined the two lines.
     */
    private static final Pattern COMMENT =
            Pattern.compile("# key \\p{XDigit}{8}(?=\\h+" + KEY_START + ")|#.*");

    private record Key(String secret, String publicKey, String id) {}

    private final List<Key> keys;
    private final String origin;
    private final Path file;

    private BackupKeys(List<Key> keys, String origin, Path file) {
        this.keys = keys;
        this.origin = origin;
        this.file = file;
    }

    /** The keys of the two variables. An empty variable is an error, not a wish for no key. */
    public static BackupKeys of(Map<String, String> environment) throws IOException {
        String path = environment.get(FILE_VARIABLE);
        String text = environment.get(VARIABLE);
        if (path != null && text != null) {
            throw new WrongSettingException(
                    "set only one of " + FILE_VARIABLE + " and " + VARIABLE);
        }
        if (path != null && path.isBlank()) {
            throw new WrongSettingException(
                    FILE_VARIABLE + " is empty. Name the key file, or unset it");
        }
        if (path != null) {
            return read(Path.of(path.strip()));
        }
        return text == null ? NONE : parse(text, VARIABLE, null);
    }

    /** Whether {@link #of} gives a key or fails. It reads no file. */
    public static boolean isNamedIn(Map<String, String> environment) {
        return environment.containsKey(FILE_VARIABLE) || environment.containsKey(VARIABLE);
    }

    /** Reads a file of {@code zabra backup-key} or {@code age-keygen}. */
    public static BackupKeys read(Path file) throws IOException {
        return parse(text(file), file.toString(), file);
    }

    private static String text(Path file) throws IOException {
        if (file.toString().contains(KEY_START)) {
            throw new WrongSettingException("give the path of the key file, not the key");
        }
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory, not a key file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return EditedLines.asciiText(in.readNBytes(FILE_BYTES_MAX));
        } catch (IOException e) {
            String cure =
                    e instanceof AccessDeniedException
                            ? ". Give the file to this user, with chown"
                            : "";
            throw new IOException("cannot read the key: " + FailureText.of(e) + cure, e);
        }
    }

    private static BackupKeys parse(String text, String origin, Path file) throws IOException {
        // A file may be half written. A variable or a pipe gives no other text later.
        Function<String, IOException> failure =
                file != null && Files.isRegularFile(file)
                        ? IOException::new
                        : WrongSettingException::new;
        List<Key> keys = new ArrayList<>();
        for (String written : COMMENT.matcher(text).replaceAll("").split("[\\s\\h,]+", -1)) {
            String word = EditedLines.strip(written);
            if (word.startsWith(KEY_START + "PQ-") || word.startsWith("AGE-PLUGIN-")) {
                throw failure.apply(
                        origin
                                + " has a post-quantum key or a plugin's key of age. Zabra takes"
                                + " only X25519 keys, which 'zabra backup-key' makes");
            }
            if (!word.isEmpty()) {
                int number = keys.size() + 1;
                keys.add(
                        key(word)
                                .orElseThrow(() ->
                                        failure.apply(
                                                origin
                                                        + ": entry "
                                                        + number
                                                        + " is no key, or has a typing error. A"
                                                        + " key begins with "
                                                        + KEY_START
                                                        + ", and 'zabra backup-key' makes one")));
            }
        }
        if (keys.isEmpty()) {
            throw failure.apply(
                    origin
                            + (text.contains(KEY_START)
                                    ? " has its key in a comment. Put the key on a line of its own"
                                    : " has no key. 'zabra backup-key' makes one"));
        }
        return new BackupKeys(List.copyOf(keys), origin, file);
    }

    private static Optional<Key> key(String word) {
        if (!word.matches(KEY_START + "1[0-9A-Z]{58}")) {
            return Optional.empty();
        }
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(word.getBytes(StandardCharsets.US_ASCII));
            return Optional.of(
                    new Key(word, Age.publicKey(word), HexFormat.of().formatHex(hash, 0, 4)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // The library's message may show a part of the key.
            return Optional.empty();
        }
    }

    /** Writes a file with a new key, which only this user can read. */
    public static BackupKeys create(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(
                    file + " exists, and its keys may be needed. --add puts a new key before them");
        }
        Path directory = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + ": no such directory");
        }
        byte[] bytes = newEntry().getBytes(StandardCharsets.UTF_8);
        DurableFiles.replacePrivately(file, out -> out.write(bytes));
        return read(file);
    }

    /** Puts a new key before those of a file. */
    public static BackupKeys add(Path file) throws IOException {
        read(file);
        byte[] bytes = (newEntry() + text(file)).getBytes(StandardCharsets.UTF_8);
        DurableFiles.replace(file, out -> out.write(bytes));
        return read(file);
    }

    private static String newEntry() throws IOException {
        Key key = key(Age.newKey()).orElseThrow();
        return "# key " + key.id() + "\n" + key.secret() + "\n";
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** The public names of the keys. */
    public List<String> ids() {
        return keys.stream().map(Key::id).toList();
    }

    /** The name of the key that encrypts; empty if there is none. */
    public String id() {
        return isEmpty() ? "" : keys.getFirst().id();
    }

    /** The file that has the keys. */
    public Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    /** Whether something with this key can be read. The empty name stands for no encryption. */
    public boolean opens(String id) {
        return id.isEmpty() || ids().contains(id);
    }

    /** Fails unless the key is there. */
    public void require(String id, String name) throws IOException {
        if (!opens(id)) {
            throw new IOException(
                    name
                            + " is encrypted with the key "
                            + id
                            + (isEmpty()
                                    ? ". " + HOW
                                    : ", but "
                                            + origin
                                            + " has only "
                                            + String.join(", ", ids())
                                            + ". Add that key"));
        }
    }

    /** The failure for something that anybody could have written. */
    public IOException notEncrypted(String name) {
        return new IOException(
                name
                        + " is not encrypted, although "
                        + origin
                        + " gives a key. If you trust it, read it with --no-key");
    }

    /** Encrypts if there is a key. Closing the result writes the end, and closes {@code out}. */
    public OutputStream encrypted(OutputStream out) throws IOException {
        return isEmpty() ? out : Age.encrypt(keys.getFirst().publicKey(), out);
    }

    /** Decrypts if there is a key. The stream must be encrypted then, and only then. */
    public InputStream decrypted(String name, InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        in.mark(ARMOR.length());
        byte[] head = in.readNBytes(ARMOR.length());
        in.reset();
        String start = new String(head, StandardCharsets.ISO_8859_1);
        if (start.equals(ARMOR)) {
            throw new IOException(
                    name
                            + " is in the text form of age (--armor), which Zabra does not read."
                            + " Decrypt it with 'age --decrypt', and use the result with --no-key");
        }
        boolean encrypted = start.startsWith(MAGIC);
        if (encrypted && isEmpty()) {
            throw new IOException(name + " is encrypted. " + HOW);
        }
        if (!encrypted && !isEmpty() && head.length > 0) {
            throw notEncrypted(name);
        }
        return encrypted
                ? new BufferedInputStream(
                        Age.decrypt(keys.stream().map(Key::secret).toList(), name, in))
                : in;
    }
}
