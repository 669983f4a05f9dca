package zabra.tools.backup;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * One object of a continuous backup. Its key has all these values, so a listing is the whole index.
 *
 * @param file {@code log}, {@code idle}, the name of a snapshot file, or {@code history} and a
 *     snapshot's zxid
 * @param from the zxid before the first transaction, or the offset in the snapshot
 * @param to the last zxid, or the length of the snapshot
 * @param timeMillis the time of the last transaction, or when the upload began
 * @param checksum CRC-32C of the object as it is stored
 * @param contentBytes the length before the compression; {@link #UNCOMPRESSED} for an object of
 *     Zabra 0.2.0
 * @param keyId the key that has encrypted it; empty if none has
 */
record Piece(
        String series,
        String file,
        long from,
        long to,
        long timeMillis,
        long checksum,
        int contentBytes,
        String keyId) {
    static final String LOG = "log";
    static final String SNAPSHOT = "snapshot";
    static final String ORIGIN = "history";

    /** Says that the server had no transaction after a zxid at a time. */
    static final String IDLE = "idle";

    static final int UNCOMPRESSED = -1;

    /**
     * The length of each piece of a snapshot but the last. A piece of the log ends soon after it.
     */
    static final int BYTES = 8 << 20;

    /** The order of a log. Of two pieces with the same transaction, the first one counts. */
    static final Comparator<Piece> LONGEST_FIRST =
            Comparator.comparingLong(Piece::from)
                    .thenComparing(Comparator.comparingLong(Piece::to).reversed());

    private static final long GUARD_ZXID = Long.MAX_VALUE - 1;

    /** The end of the year 9999. */
    private static final long GUARD_MILLIS = 253_402_300_799_000L;

    private static final Pattern KEY =
            Pattern.compile(
                    "v1_(log|idle|history\\.[0-9a-f]{1,16}|snapshot\\.[0-9a-f]{1,16}(?:\\.gz|\\.snappy)?)_([0-9a-f]{16})_([0-9a-f]{16})_(\\d{1,18})_([0-9a-f]{8})(?:_(\\d{1,9})(?:\\.gz|_([0-9a-f]{8})\\.gz\\.age))?");

    /** An object in the form of Zabra 0.2.0. */
    Piece(String series, String file, long from, long to, long timeMillis, long checksum) {
        this(series, file, from, to, timeMillis, checksum, UNCOMPRESSED, "");
    }

    /**
     * An object without data, which stored series may have. Readers skip it, and the retention
     * deletes it with its series.
     */
    static Piece guard(String series) {
        return new Piece(series, LOG, GUARD_ZXID - 1, GUARD_ZXID, GUARD_MILLIS, 0);
    }

    /** Empty for an object that is not part of a backup. */
    static Optional<Piece> parse(String key) {
        int slash = key.indexOf('/');
        String series = key.substring(0, Math.max(slash, 0));
        Matcher parts = KEY.matcher(key).region(slash + 1, key.length());
        return parts.matches() && (slash < 0 || Series.isName(series))
                ? Optional.of(
                        new Piece(
                                series,
                                parts.group(1).equals(LOG) ? LOG : parts.group(1),
                                hex(parts.group(2)),
                                hex(parts.group(3)),
                                Long.parseLong(parts.group(4)),
                                hex(parts.group(5)),
                                parts.group(6) == null
                                        ? UNCOMPRESSED
                                        : Integer.parseInt(parts.group(6)),
                                Objects.requireNonNullElse(parts.group(7), "")))
                : Optional.empty();
    }

    private static long hex(String digits) {
        return HexFormat.fromHexDigitsToLong(digits);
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

    /** The part of the key that says where the content belongs in its series. */
    String position() {
        HexFormat hex = HexFormat.of();
        return String.join(
                "_", file, hex.toHexDigits(from), hex.toHexDigits(to), Long.toString(timeMillis));
    }

    String key() {
        String key =
                keyPrefix(series) + position() + "_" + HexFormat.of().toHexDigits((int) checksum);
        return contentBytes == UNCOMPRESSED
                ? key
                : key + "_" + contentBytes + (keyId.isEmpty() ? ".gz" : "_" + keyId + ".gz.age");
    }

    Piece withChecksum(long value) {
        return new Piece(series, file, from, to, timeMillis, value, contentBytes, keyId);
    }

    boolean isGuard() {
        return file.equals(LOG) && to == GUARD_ZXID;
    }

    boolean isLog() {
        return file.equals(LOG) && !isGuard();
    }

    boolean isOrigin() {
        return file.startsWith(ORIGIN);
    }

    boolean isIdle() {
        return file.equals(IDLE);
    }

    /** Whether its content can have this length. Only that of a log is not given by its place. */
    boolean fits(int length) {
        return file.equals(LOG) || length == Math.min(BYTES, to - from);
    }

    /** Whether this piece of the log reaches over a zxid. */
    boolean holds(long zxid) {
        return from < zxid && zxid <= to;
    }

    /** The last transaction of a log, or the zxid of a snapshot. */
    long zxid() {
        return file.equals(LOG) || isIdle() ? to : hex(file.split("\\.", -1)[1]);
    }
}
