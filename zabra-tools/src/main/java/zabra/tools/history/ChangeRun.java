package zabra.tools.history;

import java.util.List;
import java.util.Locale;
import zabra.json.JsonObject;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.server.data.history.Change;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.tools.text.Dates;

/**
 * Changes of one kind that one session made without a pause.
 *
 * @param path the lowest znode whose subtree has all of them
 */
public record ChangeRun(
        long session, Change.Kind kind, Point first, Point last, long count, String path) {
    /** A session that makes no such change for this long has ended its run. */
    static final long PAUSE_MILLIS = 10_000;

    static ChangeRun of(Change change) {
        Point point = Point.of(change.txn());
        return new ChangeRun(
                change.txn().sessionId(), change.kind(), point, point, 1, change.path());
    }

    ChangeRun and(Change change) {
        return plus(of(change));
    }

    /** The sum with other changes of the same session and kind. */
    ChangeRun plus(ChangeRun other) {
        String common = path;
        while (!Paths.isIn(other.path, common)) {
            common = Paths.parent(common);
        }
        return new ChangeRun(
                session,
                kind,
                other.first.zxid() < first.zxid() ? other.first : first,
                other.last.zxid() > last.zxid() ? other.last : last,
                count + other.count,
                common);
    }

    long firstMillis() {
        return first.timeMillis().orElseThrow();
    }

    long lastMillis() {
        return last.timeMillis().orElseThrow();
    }

    boolean hasPausedAt(LoggedTxn txn) {
        return txn.timeMillis() - lastMillis() >= PAUSE_MILLIS;
    }

    /** One line, which begins like that of a change. */
    public String text(List<SessionRecord> clients) {
        String znodes = count + (count == 1 ? " znode" : " znodes");
        String times = count + (count == 1 ? " time" : " times");
        String deed =
                switch (kind) {
                    case CREATE -> "created " + znodes;
                    case DELETE -> "deleted " + znodes;
                    case ACL -> "set an ACL " + times;
                    default -> "set data " + times;
                };
        return Printable.line(
                "%s %s %s %s at or below %s%s"
                        .formatted(
                                Dates.ISO.text(firstMillis()),
                                Zxid.toString(first.zxid()),
                                Change.who(session, clients),
                                deed,
                                path,
                                first.equals(last) ? "" : ", until " + last));
    }

    public JsonObject json(List<SessionRecord> clients) {
        return new JsonObject()
                .put("kind", kind.name().toLowerCase(Locale.ROOT))
                .put("count", count)
                .put("path", path)
                .put("first", first.json())
                .put("last", last.json())
                .put("session", Zxid.toString(session))
                .put("clients", clients.stream().map(SessionRecord::json).toList());
    }
}
