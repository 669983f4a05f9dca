package zabra.cli.files;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import zabra.bench.load.JsonWriter;
import zabra.cli.terminal.Dates;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** A transaction as text: a line as the reference's tool prints it, or JSON. */
final class TxnText {
    private final Dates dates =
            new Dates(DateTimeFormatter.ofLocalizedDateTime(FormatStyle.SHORT, FormatStyle.LONG));
    private final UnaryOperator<String> shown;

    /**
     * @param shown is applied to data and ACLs, which may have any characters
     */
    TxnText(UnaryOperator<String> shown) {
        this.shown = shown;
    }

    /** One line, unless an ACL or data adds more. */
    String line(LoggedTxn logged) {
        return "%s session 0x%x cxid 0x%x zxid 0x%x %s %s"
                .formatted(
                        dates.text(logged.timeMillis()),
                        logged.sessionId(),
                        logged.cxid(),
                        logged.zxid(),
                        name(logged.txn().op()),
                        details(logged.txn()));
    }

    /** As the reference calls them. */
    private static String name(OpCode op) {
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

    private String details(Txn txn) {
        return switch (txn) {
            case Txn.Create t ->
                    created(t.path(), t.data(), t.acl()) + t.ephemeral() + "," + t.parentCversion();
            case Txn.CreateContainer t -> created(t.path(), t.data(), t.acl()) + t.parentCversion();
            case Txn.CreateTtl t ->
                    created(t.path(), t.data(), t.acl()) + t.parentCversion() + "," + t.ttlMillis();
            case Txn.Delete t -> "'" + t.path();
            case Txn.SetData t -> t.path() + "," + text(t.data()) + "," + t.version();
            case Txn.SetAcl t ->
                    "'"
                            + t.path()
                            + t.acl().stream()
                                    .map(acl -> "s{" + entry(acl) + "}")
                                    .collect(Collectors.joining(",", ",v{", "},"))
                            + t.version();
            case Txn.Check t -> t.path() + "," + t.version();
            case Txn.CreateSession t -> Integer.toString(t.timeoutMillis());
            case Txn.CloseSession t ->
                    t.paths() == null
                            ? ""
                            : t.paths().stream()
                                    .map(path -> "'" + path)
                                    .collect(Collectors.joining(",", "v{", "}"));
            case Txn.Failed t -> Integer.toString(t.error());
            case Txn.Multi t ->
                    t.parts().stream()
                            .map(part -> name(part.op()) + ":" + details(part))
                            .collect(Collectors.joining(";"));
        };
    }

    private String created(String path, Slice data, List<Acl> acl) {
        return path
                + ","
                + text(data)
                + acl.stream()
                        .map(each -> entry(each) + "\n")
                        .collect(Collectors.joining(", ", ",[", "],"));
    }

    private String entry(Acl acl) {
        return shown.apply(acl.perms() + ",s{'" + acl.id().scheme() + ",'" + acl.id().id() + "}");
    }

    private String text(Slice data) {
        return data == null
                ? ""
                : shown.apply(new String(data.toByteArray(), StandardCharsets.UTF_8));
    }

    /** One object on one line. */
    static String json(LoggedTxn logged, boolean intact) {
        JsonWriter json = new JsonWriter().open('{');
        json.key("zxid").value(hex(logged.zxid()));
        json.key("time").value(Instant.ofEpochMilli(logged.timeMillis()).toString());
        json.key("session").value(hex(logged.sessionId()));
        json.key("cxid").value(logged.cxid());
        if (!intact) {
            json.key("damaged").value(true);
        }
        fields(json, logged.txn());
        return json.close('}').toString();
    }

    private static void fields(JsonWriter json, Txn txn) {
        json.key("type").value(name(txn.op()));
        switch (txn) {
            case Txn.Create t -> {
                created(json, t.path(), t.data(), t.acl());
                json.key("ephemeral").value(t.ephemeral());
            }
            case Txn.CreateContainer t -> created(json, t.path(), t.data(), t.acl());
            case Txn.CreateTtl t -> {
                created(json, t.path(), t.data(), t.acl());
                json.key("ttl").value(t.ttlMillis());
            }
            case Txn.Delete t -> json.key("path").value(t.path());
            case Txn.SetData t -> {
                json.key("path").value(t.path());
                data(json, t.data());
                json.key("version").value(t.version());
            }
            case Txn.SetAcl t -> {
                json.key("path").value(t.path());
                FileJson.acl(json, t.acl());
                json.key("version").value(t.version());
            }
            case Txn.Check t -> json.key("path").value(t.path()).key("version").value(t.version());
            case Txn.CreateSession t -> json.key("timeout").value(t.timeoutMillis());
            case Txn.CloseSession t -> {
                json.key("ephemerals").open('[');
                if (t.paths() != null) {
                    t.paths().forEach(json::value);
                }
                json.close(']');
            }
            case Txn.Failed t -> json.key("error").value(t.error());
            case Txn.Multi t -> {
                json.key("parts").open('[');
                for (Txn part : t.parts()) {
                    json.open('{');
                    fields(json, part);
                    json.close('}');
                }
                json.close(']');
            }
        }
    }

    private static void created(JsonWriter json, String path, Slice data, List<Acl> acl) {
        json.key("path").value(path);
        data(json, data);
        FileJson.acl(json, acl);
    }

    private static void data(JsonWriter json, Slice data) {
        FileJson.data(json, data == null ? null : data.toByteArray());
    }

    private static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }
}
