package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import zabra.storage.StorageException;

/**
 * One object of a continuous backup. Its key has all these values, so a listing is the whole index.
 *
 * @param file {@code log}, the name of a snapshot file, or {@code history} and a snapshot's zxid
 * @param from the zxid before the first transaction, or the offset in the snapshot
 * @param to the last zxid, or the length of the snapshot
 * @param timeMillis the time of the last transaction, or when the upload of the snapshot began
 * @param checksum CRC-32C of the object
 */
record Piece(String series, String file, long from, long to, long timeMillis, long checksum) {
    static final String LOG = "log";
    static final String SNAPSHOT = "snapshot";
    static final String ORIGIN = "history";

    /**
     * The length of each piece of a snapshot but the last. A piece of the log ends soon after it.
     */
    static final int BYTES = 8 << 20;

    private static final Pattern KEY =
            Pattern.compile(
                    "(?:("
                            + Series.NAME
                            + ")/)?v1_(log|history\\.[0-9a-f]{1,16}|snapshot\\.[0-9a-f]{1,16}(?:\\.gz|\\.snappy)?)_([0-9a-f]{16})_([0-9a-f]{16})_(\\d{1,18})_([0-9a-f]{8})");

    /** Empty for an object that is not part of a backup. */
    static Optional<Piece> parse(String key) {
        Matcher parts = KEY.matcher(key);
        return parts.matches()
                ? Optional.of(
                        new Piece(
                                Objects.requireNonNullElse(parts.group(1), ""),
                                parts.group(2).intern(),
                                hex(parts.group(3)),
                                hex(parts.group(4)),
                                Long.parseLong(parts.group(5)),
                                hex(parts.group(6))))
                : Optional.empty();
    }

    private static long hex(String digits) {
        return Long.parseUnsignedLong(digits, 16);
    }

    static long checksumOf(byte[] bytes) {
        return checksumOf(ByteBuffer.wrap(bytes));
    }

    static long checksumOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return crc.getValue();
    }

    /** The series has no name if the user has named its directory as the store. */
    static String keyPrefix(String series) {
        return (series.isEmpty() ? "" : series + "/") + "v1_";
    }

    String key() {
        HexFormat hex = HexFormat.of();
        return keyPrefix(series)
                + String.join(
                        "_",
                        file,
                        hex.toHexDigits(from),
                        hex.toHexDigits(to),
                        Long.toString(timeMillis),
                        hex.toHexDigits((int) checksum));
    }

    boolean isLog() {
        return file.equals(LOG);
    }

    boolean isOrigin() {
        return file.startsWith(ORIGIN);
    }

    /** Whether this piece of the log reaches over a zxid. */
    boolean holds(long zxid) {
        return from < zxid && zxid <= to;
    }

    /** The last transaction of a log, or the zxid of a snapshot. */
    long zxid() {
        return isLog() ? to : hex(file.split("\\.", -1)[1]);
    }

    /** Downloads the object, and checks it. */
    byte[] read(ObjectStore store) throws IOException {
        byte[] bytes = store.get(key());
        if (checksumOf(bytes) != checksum) {
            throw new StorageException(store.describe(key()) + ": the checksum is wrong");
        }
        return bytes;
    }
}
