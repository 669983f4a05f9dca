package zabra.tools.files;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import zabra.admin.export.NodeJson;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tools.text.Dates;

/** Formats a transaction as ZooKeeper's tool does, or as JSON. One thread. */
public final class TxnText {
    private final Dates dates =
            new Dates(DateTimeFormatter.ofLocalizedDateTime(FormatStyle.SHORT, FormatStyle.LONG));
    private final UnaryOperator<String> shown;
    private final StringBuilder line = new StringBuilder();

    /**
     * @param shown is applied to data and ACLs, which may have any characters
     */
    TxnText(UnaryOperator<String> shown) {
        this.shown = shown;
    }

    /** One line, unless an ACL or data adds more. */
    String line(LoggedTxn logged) {
        line.setLength(0);
        line.append(dates.textOfSecond(logged.timeMillis()))
                .append(" session 0x")
                .append(Long.toHexString(logged.sessionId()))
                .append(" cxid 0x")
                .append(Integer.toHexString(logged.cxid()))
                .append(" zxid 0x")
                .append(Long.toHexString(logged.zxid()))
                .append(' ')
                .append(name(logged.txn().op()))
                .append(' ');
        return details(logged.txn()).toString();
    }

    /** ZooKeeper's name of the operation. */
    public static String name(OpCode op) {
        return switch (op) {
            case CREATE -> "create";
            case CREATE2 -> "create2";
            case CREATE_CONTAINER -> "createContainer";
            case CREATE_TTL -> "createTTL";
            case DELETE -> "delete";
            case DELETE_CONTAINER -> "deleteContainer";
            case SET_DATA -> "setData";
            case SET_ACL -> "setACL";
            case RECONFIG -> "reconfig";
            case CHECK -> "check";
            case CREATE_SESSION -> "createSession";
            case CLOSE_SESSION -> "closeSession";
            case ERROR -> "error";
            case MULTI -> "multi";
            default -> op.toString();
        };
    }

    /** Appends to the line, and returns the line. */
    private StringBuilder details(Txn txn) {
        return switch (txn) {
            case Txn.Create t ->
                    created(t, t.acl())
                            .append(t.ephemeral())
                            .append(',')
                            .append(t.parentCversion());
            case Txn.CreateContainer t -> created(t, t.acl()).append(t.parentCversion());
            case Txn.CreateTtl t ->
                    created(t, t.acl())
                            .append(t.parentCversion())
                            .append(',')
                            .append(t.ttlMillis());
            case Txn.Delete t -> line.append('\'').append(t.path());
            case Txn.SetData t -> written(t).append(t.version());
            case Txn.SetAcl t ->
                    line.append('\'')
                            .append(t.path())
                            .append(
                                    t.acl().stream()
                                            .map(acl -> "s{" + entry(acl) + "}")
                                            .collect(Collectors.joining(",", ",v{", "},")))
                            .append(t.version());
            case Txn.Check t -> line.append(t.path()).append(',').append(t.version());
            case Txn.CreateSession t -> line.append(t.timeoutMillis());
            case Txn.CloseSession t ->
                    t.paths() == null
                            ? line
                            : line.append(
                                    t.paths().stream()
                                            .map(path -> "'" + path)
                                            .collect(Collectors.joining(",", "v{", "}")));
            case Txn.Failed t -> line.append(t.error());
            case Txn.Multi t -> parts(t.parts());
        };
    }

    private StringBuilder parts(List<Txn> parts) {
        for (int i = 0; i < parts.size(); i++) {
            line.append(i == 0 ? "" : ";").append(name(parts.get(i).op())).append(':');
            details(parts.get(i));
        }
        return line;
    }

    private StringBuilder written(Txn.WithData write) {
        return line.append(write.path())
                .append(',')
                .append(text(write.path(), write.data()))
                .append(',');
    }

    private StringBuilder created(Txn.WithData create, List<Acl> acl) {
        written(create).append('[');
        for (int i = 0; i < acl.size(); i++) {
            line.append(i == 0 ? "" : ", ").append(entry(acl.get(i))).append('\n');
        }
        return line.append("],");
    }

    private String entry(Acl acl) {
        return shown.apply(acl.perms() + ",s{'" + acl.id().scheme() + ",'" + acl.id().id() + "}");
    }

    private String text(String path, Slice data) {
        return data == null
                ? ""
                : shown.apply(
                        new String(
                                DumpedData.shown(path, data.toByteArray()),
                                StandardCharsets.UTF_8));
    }

    /** One object on one line. */
    static String json(LoggedTxn logged, boolean intact) {
        JsonObject json = new JsonObject();
        json.put("zxid", Zxid.toString(logged.zxid()));
        json.put("time", Instant.ofEpochMilli(logged.timeMillis()).toString());
        json.put("session", Zxid.toString(logged.sessionId()));
        json.put("cxid", logged.cxid());
        if (!intact) {
            json.put("damaged", true);
        }
        return fields(json, logged.txn()).toString();
    }

    /** Adds the type and the values of a transaction. */
    public static JsonObject fields(JsonObject json, Txn txn) {
        json.put("type", name(txn.op()));
        switch (txn) {
            case Txn.Create t -> {
                created(json, t.path(), t.data(), t.acl());
                json.put("ephemeral", t.ephemeral());
            }
            case Txn.CreateContainer t -> created(json, t.path(), t.data(), t.acl());
            case Txn.CreateTtl t -> {
                created(json, t.path(), t.data(), t.acl());
                json.put("ttl", t.ttlMillis());
            }
            case Txn.Delete t -> json.put("path", t.path());
            case Txn.SetData t -> {
                json.put("path", t.path());
                data(json, t.path(), t.data());
                json.put("version", t.version());
            }
            case Txn.SetAcl t -> {
                json.put("path", t.path());
                NodeJson.putAcl(json, t.acl());
                json.put("version", t.version());
            }
            case Txn.Check t -> json.put("path", t.path()).put("version", t.version());
            case Txn.CreateSession t -> json.put("timeout", t.timeoutMillis());
            case Txn.CloseSession t ->
                    json.put("ephemerals", t.paths() == null ? List.of() : t.paths());
            case Txn.Failed t -> json.put("error", t.error());
            case Txn.Multi t ->
                    json.put(
                            "parts",
                            t.parts().stream().map(part -> fields(new JsonObject(), part)));
        }
        return json;
    }

    private static void created(JsonObject json, String path, Slice data, List<Acl> acl) {
        json.put("path", path);
        data(json, path, data);
        NodeJson.putAcl(json, acl);
    }

    static void data(JsonObject json, String path, Slice data) {
        NodeJson.putData(json, data == null ? null : DumpedData.shown(path, data.toByteArray()));
    }
}
