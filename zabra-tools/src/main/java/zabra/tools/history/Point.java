package zabra.tools.history;

import java.time.Instant;
import java.util.OptionalLong;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.tools.text.Dates;

/**
 * A transaction in a history.
 *
 * @param timeMillis empty if only a snapshot has the transaction
 */
public record Point(long zxid, OptionalLong timeMillis) {
    static Point of(LoggedTxn txn) {
        return new Point(txn.zxid(), OptionalLong.of(txn.timeMillis()));
    }

    static Point ofSnapshot(long zxid) {
        return new Point(zxid, OptionalLong.empty());
    }

    public JsonObject json() {
        JsonObject json = new JsonObject().put("zxid", Zxid.toString(zxid));
        timeMillis.ifPresent(time -> json.put("time", Instant.ofEpochMilli(time)));
        return json;
    }

    @Override
    public String toString() {
        return Zxid.toString(zxid)
                + (timeMillis.isPresent()
                        ? " (" + Dates.ISO.text(timeMillis.getAsLong()) + ")"
                        : "");
    }
}
