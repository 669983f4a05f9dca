package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.storage.Disk;
import zabra.storage.SnapshotReader;

/**
 * Says which history a snapshot belongs to. A znode keeps the zxid and the time of its creation on
 * every server, and through every restore. Servers that start empty use the same zxids again, but
 * at other times.
 *
 * @param cluster the server's {@code cluster.name}; empty if it has none, or if it is unknown
 * @param created the time of each zxid that has created one of a sample of the znodes
 * @param newestZxid the last transaction that shows in the snapshot; empty if it is unknown
 */
record Origin(String cluster, NavigableMap<Long, Long> created, OptionalLong newestZxid) {
    static final Origin UNKNOWN = new Origin("", new TreeMap<>(), OptionalLong.empty());

    /** The sample has so many of the oldest znodes, and as many from all over the tree. */
    private static final int SAMPLE = 32;

    /** Reads a whole snapshot, and fails if it is damaged. */
    static Origin ofSnapshot(Disk disk, String file, String cluster) throws IOException {
        NavigableMap<Long, Long> oldest = new TreeMap<>();
        // Each server chooses the same znodes, in whatever order its snapshot has them.
        NavigableMap<Long, Long> spread =
                new TreeMap<>(Comparator.comparingLong(zxid -> zxid * 0x9E3779B97F4A7C15L));
        NewestChange newest =
                new NewestChange(
                        new EmptyVisitor() {
                            @Override
                            public void znode(ZnodeRecord znode) {
                                // No transaction has created the root and the server's own znodes.
                                if (znode.czxid > 0 && znode.ctime > 0) {
                                    offer(oldest, znode);
                                    offer(spread, znode);
                                }
                            }
                        });
        long newestZxid = newest.zxid(SnapshotReader.read(disk, file, newest));
        oldest.putAll(spread);
        return new Origin(cluster, oldest, OptionalLong.of(newestZxid));
    }

    private static void offer(NavigableMap<Long, Long> sample, ZnodeRecord znode) {
        sample.put(znode.czxid, znode.ctime);
        if (sample.size() > SAMPLE) {
            sample.pollLastEntry();
        }
    }

    /** Downloads it, and fails if it is damaged. */
    static Origin read(PieceStore store, Piece piece) throws IOException {
        List<String> lines = new String(store.read(piece), StandardCharsets.UTF_8).lines().toList();
        String cluster = "";
        NavigableMap<Long, Long> created = new TreeMap<>();
        OptionalLong newestZxid = OptionalLong.empty();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("cluster")) {
                cluster = line.substring("cluster".length()).strip();
            } else if (words[0].equals("created")) {
                created.put(Long.parseUnsignedLong(words[1], 16), Long.parseLong(words[2]));
            } else if (words[0].equals("newest")) {
                newestZxid = OptionalLong.of(Long.parseUnsignedLong(words[1], 16));
            }
        }
        return new Origin(cluster, created, newestZxid);
    }

    /** Stores it for the snapshot with this zxid. */
    Piece write(PieceStore store, String series, long zxid, Instant now) throws IOException {
        StringBuilder text = new StringBuilder("cluster " + cluster + "\n");
        created.forEach((czxid, time) ->
                text.append("created " + Long.toHexString(czxid) + " " + time + "\n"));
        newestZxid.ifPresent(newest -> text.append("newest " + Long.toHexString(newest) + "\n"));
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        return store.write(
                series,
                Piece.ORIGIN + "." + Long.toHexString(zxid),
                0,
                bytes.length,
                now.toEpochMilli(),
                ByteBuffer.wrap(bytes));
    }

    /** A server without a name may belong to any cluster. */
    boolean isOtherCluster(String name) {
        return !cluster.isEmpty() && !name.isEmpty() && !cluster.equals(name);
    }
}
