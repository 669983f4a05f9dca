package zabra.tools.files;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tools.text.Dates;

/** Prints a snapshot as ZooKeeper's tool does: each znode with its stat, then the sessions. */
final class SnapshotText extends EmptyVisitor {

    private final PrintWriter out;
    private final boolean data;
    private final Map<Long, Integer> timeouts = new LinkedHashMap<>();
    private final Map<Long, Integer> ephemerals = new HashMap<>();

    /**
     * @param data whether the data itself is printed, and not only its length
     */
    SnapshotText(PrintWriter out, boolean data) {
        this.out = out;
        this.data = data;
    }

    void begin(long znodes) {
        // The reference counts the root twice, here as in srvr.
        out.println("ZNode Details (count=" + (znodes + 1) + "):");
        out.println("----");
    }

    @Override
    public void session(long sessionId, int timeoutMillis) {
        timeouts.put(sessionId, timeoutMillis);
    }

    @Override
    public void znode(ZnodeRecord record) {
        ephemerals.merge(record.ephemeralOwner, 1, Integer::sum);
        out.println(record.pathLength == 0 ? "/" : record.path());
        number("cZxid", record.czxid);
        time("ctime", record.ctime);
        number("mZxid", record.mzxid);
        time("mtime", record.mtime);
        number("pZxid", record.pzxid);
        out.println("  cversion = " + record.cversion);
        out.println("  dataVersion = " + record.version);
        out.println("  aclVersion = " + record.aversion);
        number("ephemeralOwner", record.ephemeralOwner);
        int length = Math.max(0, record.dataLength);
        if (data) {
            byte[] bytes =
                    length == 0
                            ? new byte[0]
                            : Arrays.copyOfRange(
                                    record.dataBytes,
                                    record.dataOffset,
                                    record.dataOffset + length);
            out.println(
                    "  data = "
                            + Base64.getEncoder()
                                    .encodeToString(DumpedData.shown(record.path(), bytes)));
        } else {
            out.println("  dataLength = " + length);
        }
        out.println("----");
    }

    private void number(String name, long value) {
        out.println("  " + name + " = " + "%#016x".formatted(value));
    }

    private void time(String name, long millis) {
        out.println("  " + name + " = " + Dates.STAT.text(millis));
    }

    void end(long lastZxid) {
        out.println("Session Details (sid, timeout, ephemeralCount):");
        timeouts.forEach((id, timeout) ->
                out.println(
                        "%#016x, %d, %d".formatted(id, timeout, ephemerals.getOrDefault(id, 0))));
        out.println("----");
        out.println("Last zxid: 0x" + Long.toHexString(lastZxid));
    }
}
