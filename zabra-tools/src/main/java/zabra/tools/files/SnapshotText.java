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
    private final StringBuilder lines = new StringBuilder();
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
        if (record.ephemeralOwner != 0) {
            ephemerals.merge(record.ephemeralOwner, 1, Integer::sum);
        }
        String path = record.pathLength == 0 ? "/" : record.path();
        lines.setLength(0);
        lines.append(path);
        hex("\n  cZxid = ", record.czxid);
        lines.append("\n  ctime = ").append(Dates.STAT.textOfSecond(record.ctime));
        hex("\n  mZxid = ", record.mzxid);
        lines.append("\n  mtime = ").append(Dates.STAT.textOfSecond(record.mtime));
        hex("\n  pZxid = ", record.pzxid);
        lines.append("\n  cversion = ").append(record.cversion);
        lines.append("\n  dataVersion = ").append(record.version);
        lines.append("\n  aclVersion = ").append(record.aversion);
        hex("\n  ephemeralOwner = ", record.ephemeralOwner);
        int length = Math.max(0, record.dataLength);
        if (data) {
            byte[] bytes =
                    length == 0
                            ? new byte[0]
                            : Arrays.copyOfRange(
                                    record.dataBytes,
                                    record.dataOffset,
                                    record.dataOffset + length);
            lines.append("\n  data = ")
                    .append(Base64.getEncoder().encodeToString(DumpedData.shown(path, bytes)));
        } else {
            lines.append("\n  dataLength = ").append(length);
        }
        out.println(lines.append("\n----"));
    }

    /** Appends a number as the format {@code %#016x} does, which is much slower. */
    private void hex(String before, long value) {
        String digits = Long.toHexString(value);
        lines.append(before).append("0x").repeat('0', Math.max(0, 14 - digits.length()));
        lines.append(digits);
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
