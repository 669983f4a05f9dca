package zabra.server.data.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.telemetry.audit.SessionRecord;

/**
 * One effect of a transaction. A multi has several, and so has the end of a session with
 * ephemerals.
 *
 * @param path empty if the change concerns no znode
 * @param part the transaction, or the part of it that made the change
 */
public record Change(LoggedTxn txn, Kind kind, String path, Txn part) {
    /** What happened. */
    public enum Kind {
        CREATE,
        DELETE,
        SET,
        ACL,
        RECONFIG,
        OPEN,
        CLOSE,
        ERROR;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static List<Change> of(LoggedTxn txn) {
        List<Change> changes = new ArrayList<>();
        add(txn, txn.txn(), changes);
        return changes;
    }

    private static void add(LoggedTxn txn, Txn part, List<Change> changes) {
        switch (part) {
            case Txn.SetData t ->
                    changes.add(
                            new Change(
                                    txn,
                                    t.op() == OpCode.RECONFIG ? Kind.RECONFIG : Kind.SET,
                                    t.path(),
                                    t));
            case Txn.WithData t -> changes.add(new Change(txn, Kind.CREATE, t.path(), t));
            case Txn.Delete t -> changes.add(new Change(txn, Kind.DELETE, t.path(), t));
            case Txn.SetAcl t -> changes.add(new Change(txn, Kind.ACL, t.path(), t));
            case Txn.CreateSession t -> {
                if (!txn.isMove()) {
                    changes.add(new Change(txn, Kind.OPEN, "", t));
                }
            }
            case Txn.CloseSession t -> {
                changes.add(new Change(txn, Kind.CLOSE, "", t));
                if (t.paths() != null) {
                    t.paths()
                            .forEach(
                                    path -> add(txn, new Txn.Delete(OpCode.DELETE, path), changes));
                }
            }
            case Txn.Multi t when !t.isFailed() ->
                    t.parts().forEach(each -> add(txn, each, changes));
            case Txn.Multi _, Txn.Failed _ -> changes.add(new Change(txn, Kind.ERROR, "", part));
            case Txn.Check _ -> {}
        }
    }

    /** Names a session. {@code clients} are its known connections. */
    public static String who(long id, List<SessionRecord> clients) {
        if (id == 0) {
            return "the server";
        }
        String session = "session " + Zxid.toString(id);
        if (clients.isEmpty()) {
            return session + " of server " + server(id);
        }
        return session
                + " from "
                + clients.stream()
                        .filter(client -> !logsInLater(client, clients))
                        .map(client ->
                                client.address()
                                        + (client.identities().isEmpty()
                                                ? ""
                                                : " as "
                                                        + String.join(
                                                                " and ", client.identities())))
                        .distinct()
                        .collect(Collectors.joining(", "));
    }

    private static boolean logsInLater(SessionRecord client, List<SessionRecord> all) {
        return client.identities().isEmpty()
                && all.stream()
                        .anyMatch(other ->
                                other.address().equals(client.address())
                                        && !other.identities().isEmpty());
    }

    /** The first byte of a session id names the server that opened it. */
    public static long server(long session) {
        return session >>> 56;
    }
}
