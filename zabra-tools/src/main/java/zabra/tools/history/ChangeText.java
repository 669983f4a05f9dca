package zabra.tools.history;

import java.util.List;
import zabra.json.JsonObject;
import zabra.protocol.Printable;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.tools.files.TxnText;
import zabra.tools.text.Dates;

/**
 * Prints a change for {@code zabra log}.
 *
 * @param clients the known connections of its session
 */
public record ChangeText(Change change, List<SessionRecord> clients) {
    public String line() {
        LoggedTxn txn = change.txn();
        String detail =
                switch (change.part()) {
                    case Txn.WithData t ->
                            t.data() == null ? " (null)" : " (" + t.data().length() + " bytes)";
                    case Txn.Delete _ when txn.txn() instanceof Txn.CloseSession ->
                            " (its session ended)";
                    case Txn.Delete _,
                            Txn.SetAcl _,
                            Txn.Check _,
                            Txn.CreateSession _,
                            Txn.CloseSession _,
                            Txn.Failed _,
                            Txn.Multi _ ->
                            "";
                };
        return Printable.line(
                Dates.ISO.text(txn.timeMillis())
                        + " "
                        + Zxid.toString(txn.zxid())
                        + " "
                        + (change.kind().word() + " " + change.path()).strip()
                        + detail
                        + " by "
                        + Change.who(txn.sessionId(), clients));
    }

    public JsonObject json() {
        LoggedTxn txn = change.txn();
        return TxnText.fields(Point.of(txn).json().put("kind", change.kind().word()), change.part())
                .put("transaction", TxnText.name(txn.txn().op()))
                .put("session", Zxid.toString(txn.sessionId()))
                .put("server", Change.server(txn.sessionId()))
                .put("clients", clients.stream().map(SessionRecord::json).toList());
    }
}
