package zabra.network.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A file with keys or certificates.
 *
 * @param key the configuration key that names it, for messages: {@code ssl.keyStore.location}
 * @param keyFile where the private key is; empty where it is in {@code file}, or beside it
 * @param type empty to go by the file's name or content
 * @param password of the file and of the keys in it; empty for none. A secret.
 * @param passwordFile whose first line is the password, over {@code password}
 */
public record StoreOptions(
        String key,
        Path file,
        Optional<Path> keyFile,
        Optional<StoreType> type,
        String password,
        Optional<Path> passwordFile) {
    private static final String LOCATION = ".location";

    /** A file without a password, whose type is found from its name or content. */
    public static StoreOptions of(String key, Path file) {
        return new StoreOptions(
                key, file, Optional.empty(), Optional.empty(), "", Optional.empty());
    }

    /** What to do about a password that does not fit. */
    String passwordAdvice() {
        return key.endsWith(LOCATION)
                ? "correct " + key.replace(LOCATION, ".password")
                : "store the key without one, in a file that only this server's user may read";
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return key + "=" + file;
    }
}
