package zabra.cli.shell;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;
import zabra.tools.text.Dates;

/** A znode's stat as ZooKeeper's shell prints it, and as JSON. */
final class StatText {

    private StatText() {}

    static void print(Stat stat, Output output) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cZxid", Zxid.toString(stat.czxid()));
        fields.put("ctime", Instant.ofEpochMilli(stat.ctime()));
        fields.put("mZxid", Zxid.toString(stat.mzxid()));
        fields.put("mtime", Instant.ofEpochMilli(stat.mtime()));
        fields.put("pZxid", Zxid.toString(stat.pzxid()));
        fields.put("cversion", stat.cversion());
        fields.put("dataVersion", stat.version());
        fields.put("aclVersion", stat.aversion());
        fields.put("ephemeralOwner", Zxid.toString(stat.ephemeralOwner()));
        fields.put("dataLength", stat.dataLength());
        fields.put("numChildren", stat.numChildren());
        fields.forEach((name, value) -> output.line(name + " = " + text(value)));
        output.fact("stat", fields);
    }

    private static Object text(Object value) {
        return value instanceof Instant time ? Dates.STAT.text(time.toEpochMilli()) : value;
    }
}
