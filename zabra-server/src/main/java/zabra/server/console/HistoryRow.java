package zabra.server.console;

import org.jspecify.annotations.Nullable;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.server.data.history.Change;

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
        @Nullable PastValue before,
        @Nullable PastValue after) {

    /** Without the client, whom only administrators may see. */
    JsonObject json() {
        PastValue.Sides sides = PastValue.shown(before, after);
        return new JsonObject()
                .put("zxid", Zxid.toString(zxid))
                .put("time", timeMillis)
                .put("kind", kind.word())
                .put("ephemeral", ephemeral)
                .put("before", sides.before())
                .put("after", sides.after());
    }
}
