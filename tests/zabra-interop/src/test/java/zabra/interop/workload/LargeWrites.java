package zabra.interop.workload;

import java.util.List;
import java.util.SplittableRandom;
import org.apache.zookeeper.ZooKeeper;

/** Four writers each set their own znode to 1 MB, one write at a time. */
final class LargeWrites implements Workload {
    private static final int WRITERS = 4;

    /** ZooKeeper keeps this many transactions in its heap, however large they are. */
    private static final int KEPT_TXNS = 500;

    private final List<String> paths;
    private final List<ZooKeeper> writers;
    private final int writes;
    private final byte[] data = new byte[1_000_000];

    LargeWrites(Sessions sessions, String root, int writes) throws Exception {
        this.writes = writes;
        paths = sessions.createParent(root, WRITERS);
        writers = sessions.first(WRITERS);
        new SplittableRandom(1).nextBytes(data);
    }

    @Override
    public void prepare() throws Exception {
        Window window = new Window(KEPT_TXNS);
        for (int i = 0; i < KEPT_TXNS; i++) {
            window.begin();
            writers.getFirst()
                    .setData(
                            paths.getFirst(),
                            new byte[0],
                            -1,
                            (code, _, _, _) -> window.end(code),
                            null);
        }
        window.awaitAll();
    }

    @Override
    public double run() throws Exception {
        return (double)
                Sessions.inParallel(
                        WRITERS,
                        writer -> {
                            for (int i = 0; i < writes; i++) {
                                writers.get(writer).setData(paths.get(writer), data, -1);
                            }
                            return writes;
                        });
    }
}
