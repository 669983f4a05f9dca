package zabra.tools.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Consumer;
import zabra.storage.FailureText;

/** Tries the rights of a backup with one small object, which no other command looks at. */
public final class WriteCheck {
    private static final byte[] CONTENT =
            "zabra backup --dry-run wrote this. You may delete it.\n".getBytes(UTF_8);

    private WriteCheck() {}

    /**
     * Writes the object, reads it and deletes it. A refused delete is only a warning, because a
     * backup goes on without that right.
     */
    public static void run(ObjectStore store, String server, Instant now, Consumer<String> warnings)
            throws IOException {
        // A store with locks may refuse to replace the object of an earlier run.
        String key = server + "-dry-run-" + now.toEpochMilli() + "/test";
        store.put(key, CONTENT);
        try {
            if (!Arrays.equals(store.get(key), CONTENT)) {
                throw new IOException(store.describe(key) + " does not have what was written");
            }
        } finally {
            try {
                store.delete(key);
            } catch (IOException e) {
                warnings.accept(
                        "The test object stays, and the backup may be unable to delete old objects:"
                                + " "
                                + FailureText.of(e));
            }
        }
    }
}
