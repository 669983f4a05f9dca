package zabra.server.console;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.server.data.history.Change;
import zabra.tree.acl.Acls;

/**
 * A change of a znode as the page shows it. Its size has a bound, because it keeps only parts of
 * long values.
 *
 * @param index the number of earlier changes of this znode in the same transaction
 * @param automatic whether the servers have deleted an empty container or TTL znode
 * @param before null for a create, and if the user may not see the old value
 * @param after null for a delete
 */
record HistoryRow(
        long zxid,
        int index,
        long timeMillis,
        long session,
        Change.Kind kind,
        boolean ephemeral,
        boolean automatic,
        @Nullable Value before,
        @Nullable Value after) {
    private static final int DATA_BYTES_MAX = 4096;
    private static final int CONTEXT_BYTES = 200;
    private static final int ACL_ENTRIES_MAX = 10;
    private static final int ID_CHARS_MAX = 200;

    /**
     * A part of the data, and the first entries of the ACL without password hashes.
     *
     * @param part null for null data
     * @param offset where that part begins in the data
     */
    record Value(@Nullable Slice part, int offset, int bytes, List<Acl> acl, int entries) {
        static Value of(@Nullable Slice data, int offset, List<Acl> acl, Acls acls) {
            List<Acl> shown =
                    acls.masked(acl.subList(0, Math.min(acl.size(), ACL_ENTRIES_MAX))).stream()
                            .map(entry -> new Acl(entry.perms(), shortened(entry.id())))
                            .toList();
            if (data == null) {
                return new Value(null, 0, 0, shown, acl.size());
            }
            int from = data.offset() + offset;
            int to = Math.min(data.end(), from + DATA_BYTES_MAX);
            Slice part = Slice.of(Arrays.copyOfRange(data.array(), from, to));
            return new Value(part, offset, data.length(), shown, acl.size());
        }

        private static Id shortened(Id id) {
            return id.id() == null || id.id().length() <= ID_CHARS_MAX
                    ? id
                    : new Id(id.scheme(), id.id().substring(0, ID_CHARS_MAX) + "...");
        }

        JsonObject json() {
            return new JsonObject()
                    .put(
                            "data",
                            part == null ? null : Base64.getEncoder().encodeToString(part.array()))
                    .put("offset", offset)
                    .put("bytes", bytes)
                    .put("acl", TreeApi.json(acl))
                    .put("entries", entries);
        }
    }

    /** Where the shown parts of two long values begin: a little before their first difference. */
    static int offsetOfDifference(@Nullable Slice one, @Nullable Slice other) {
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
        if (first < DATA_BYTES_MAX - CONTEXT_BYTES) {
            return 0;
        }
        int offset = first - CONTEXT_BYTES;
        // A character of UTF-8 has up to three bytes that continue it.
        for (int i = 0; i < 3 && (one.array()[one.offset() + offset] & 0xc0) == 0x80; i++) {
            offset--;
        }
        return offset;
    }

    /** Without the client, whom only administrators may see. */
    JsonObject json() {
        return new JsonObject()
                .put("zxid", Zxid.toString(zxid))
                .put("time", timeMillis)
                .put("kind", kind.word())
                .put("ephemeral", ephemeral)
                .put("before", before == null ? null : before.json())
                .put("after", after == null ? null : after.json());
    }
}
