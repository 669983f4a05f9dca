package zabra.tools.files;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.admin.export.NodeJson;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/** Prints a state as JSON, an object on each line: the sessions, then the znodes. */
final class SnapshotJson extends EmptyVisitor {
    private final PrintWriter out;
    private final Map<Long, List<Acl>> acls = new HashMap<>();

    SnapshotJson(PrintWriter out) {
        this.out = out;
        acls.put(-1L, Acl.OPEN);
    }

    @Override
    public void session(long sessionId, int timeoutMillis) {
        out.println(
                new JsonObject()
                        .put("session", Zxid.toString(sessionId))
                        .put("timeout", timeoutMillis));
    }

    @Override
    public void acl(long key, List<Acl> acl) {
        acls.put(key, acl);
    }

    @Override
    public void znode(ZnodeRecord record) {
        JsonObject json = new JsonObject();
        json.put("path", record.pathLength == 0 ? "/" : record.path());
        if (record.dataLength >= 0) {
            int begin = record.dataOffset;
            NodeJson.putData(
                    json,
                    DumpedData.shown(
                            record.path(),
                            Arrays.copyOfRange(
                                    record.dataBytes, begin, begin + record.dataLength)));
        }
        NodeJson.putAcl(json, acls.getOrDefault(record.aclKey, List.of()));
        json.put("czxid", Zxid.toString(record.czxid));
        json.put("mzxid", Zxid.toString(record.mzxid));
        json.put("pzxid", Zxid.toString(record.pzxid));
        json.put("ctime", Instant.ofEpochMilli(record.ctime).toString());
        json.put("mtime", Instant.ofEpochMilli(record.mtime).toString());
        json.put("version", record.version);
        json.put("aclVersion", record.aversion);
        kind(json, record.ephemeralOwner);
        out.println(json);
    }

    /** Adds the znode's type. A snapshot does not say if TTLs were enabled, so assume it. */
    private static void kind(JsonObject json, long owner) {
        if (owner == EphemeralOwner.CONTAINER) {
            json.put("container", true);
        } else if (EphemeralOwner.isTtl(owner, true)) {
            json.put("ttl", EphemeralOwner.ttlMillis(owner));
        } else if (owner != 0) {
            json.put("ephemeral", Zxid.toString(owner));
        }
    }
}
