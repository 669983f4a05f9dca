package zabra.server.console;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.tree.acl.Acls;

/**
 * One side of a change in a history: a part of the data, and the first entries of the ACL without
 * password hashes. Its size has a bound.
 *
 * @param part null for null data
 * @param offset where that part begins in the data
 */
record PastValue(@Nullable Slice part, int offset, int bytes, List<Acl> acl, int entries) {
    private static final int SHOWN_BYTES_MAX = 4096;
    private static final int CONTEXT_BYTES = 200;
    private static final int PACKED_BYTES_MAX = 64 << 10;
    private static final int UNPACKED_BYTES_MAX = 1 << 20;
    private static final int ACL_ENTRIES_MAX = 10;
    private static final int ID_CHARS_MAX = 200;

    /** The two sides of a change, for the page. */
    record Sides(@Nullable JsonObject before, @Nullable JsonObject after) {}

    /** The kept part, unpacked if it is gzip. {@code isWhole} says that it ends with the data. */
    private record Content(@Nullable Slice data, boolean gzip, boolean isWhole) {}

    /**
     * Keeps what the page will show beside the other side's data. Gzip stays packed, because a
     * search drops most values again.
     */
    static PastValue of(@Nullable Slice data, @Nullable Slice other, List<Acl> acl, Acls acls) {
        List<Acl> shown =
                acls.masked(acl.subList(0, Math.min(acl.size(), ACL_ENTRIES_MAX))).stream()
                        .map(entry -> new Acl(entry.perms(), shortened(entry.id())))
                        .toList();
        if (data == null) {
            return new PastValue(null, 0, 0, shown, acl.size());
        }
        boolean packed = isGzip(data) || isGzip(other);
        int offset = packed ? 0 : offsetOfDifference(data, other);
        byte[] part = copy(data, offset, packed ? PACKED_BYTES_MAX : SHOWN_BYTES_MAX);
        return new PastValue(Slice.of(part), offset, data.length(), shown, acl.size());
    }

    private static Id shortened(Id id) {
        return id.id() == null || id.id().length() <= ID_CHARS_MAX
                ? id
                : new Id(id.scheme(), id.id().substring(0, ID_CHARS_MAX) + "...");
    }

    private static byte[] copy(Slice data, int offset, int bytesMax) {
        int from = data.offset() + offset;
        return Arrays.copyOfRange(data.array(), from, Math.min(data.end(), from + bytesMax));
    }

    private static boolean isGzip(@Nullable Slice data) {
        return data != null && Arrays.equals(copy(data, 0, 3), new byte[] {0x1f, (byte) 0x8b, 8});
    }

    /** Where the shown parts of two long values begin: a little before their first difference. */
    private static int offsetOfDifference(@Nullable Slice one, @Nullable Slice other) {
        if (one == null || other == null) {
            return 0;
        }
        int first =
                Arrays.mismatch(
                        one.array(),
                        one.offset(),
                        one.end(),
                        other.array(),
                        other.offset(),
                        other.end());
        if (first < SHOWN_BYTES_MAX - CONTEXT_BYTES) {
            return 0;
        }
        int offset = first - CONTEXT_BYTES;
        // A character of UTF-8 has up to three bytes that continue it.
        for (int i = 0; i < 3 && (one.array()[one.offset() + offset] & 0xc0) == 0x80; i++) {
            offset--;
        }
        return offset;
    }

    static Sides shown(@Nullable PastValue before, @Nullable PastValue after) {
        Content none = new Content(null, false, true);
        Content old = before == null ? none : before.content();
        Content next = after == null ? none : after.content();
        int skipped = old.gzip || next.gzip ? offsetOfDifference(old.data, next.data) : 0;
        return new Sides(
                before == null ? null : before.json(old, skipped),
                after == null ? null : after.json(next, skipped));
    }

    /** Damaged gzip stays as it is. */
    private Content content() {
        boolean isWhole = part == null || offset + part.length() == bytes;
        if (part == null || offset > 0 || !isGzip(part)) {
            return new Content(part, false, isWhole);
        }
        ByteArrayOutputStream unpacked = new ByteArrayOutputStream();
        byte[] buffer = new byte[SHOWN_BYTES_MAX];
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(part.array()))) {
            int count;
            while (unpacked.size() < UNPACKED_BYTES_MAX && (count = in.read(buffer)) >= 0) {
                unpacked.write(buffer, 0, count);
            }
        } catch (IOException e) {
            if (isWhole) {
                return new Content(part, false, true);
            }
        }
        return new Content(
                Slice.of(unpacked.toByteArray()),
                true,
                isWhole && unpacked.size() < UNPACKED_BYTES_MAX);
    }

    private JsonObject json(Content content, int skipped) {
        Slice data = content.data;
        return new JsonObject()
                .put(
                        "data",
                        data == null
                                ? null
                                : Base64.getEncoder()
                                        .encodeToString(copy(data, skipped, SHOWN_BYTES_MAX)))
                .put("gzip", content.gzip)
                .put("offset", offset + skipped)
                .put(
                        "more",
                        !content.isWhole
                                || (data != null && skipped + SHOWN_BYTES_MAX < data.length()))
                .put("bytes", bytes)
                .put("acl", TreeApi.json(acl))
                .put("entries", entries);
    }
}
