package zabra.interop.life;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

/**
 * Three Curator clients that create znodes, and pass a latch around. The program prints each event
 * with its time in milliseconds since 1970.
 */
public final class LatchLoad {
    static final int CLIENTS = 3;
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    static final String ACKNOWLEDGED = "acknowledged ";
    static final String SESSION_LOST = "lost ";
    static final String TERM = "term ";
    static final String TWO_HOLDERS = "two holders ";

    private static final Duration WRITE_PAUSE = Duration.ofMillis(100);
    private static final Duration LOOK_PAUSE = Duration.ofMillis(10);
    private static final int LOOKS_PER_TERM = 200;
    private static final int CHILDREN_MAX = 1000;

    private LatchLoad() {}

    /** The argument is the connect string. */
    public static void main(String[] args) throws Exception {
        List<CuratorFramework> clients = new ArrayList<>();
        for (int id = 0; id < CLIENTS; id++) {
            clients.add(start(args[0], id));
        }
        passLatch(clients);
    }

    private static CuratorFramework start(String servers, int id) {
        int millis = (int) SESSION_TIMEOUT.toMillis();
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(servers, millis, millis, new RetryForever(100));
        client.getConnectionStateListenable()
                .addListener((_, state) -> {
                    if (state == ConnectionState.LOST) {
                        print(SESSION_LOST, "client " + id);
                    }
                });
        client.start();
        Thread.ofPlatform().daemon().start(() -> write(client, id));
        return client;
    }

    /** The znodes of this client lie below that path. */
    static String parent(int id) {
        return "/life/" + id + "/";
    }

    private static void write(CuratorFramework client, int id) {
        for (int i = 0; ; i++) {
            String path = parent(id) + i / CHILDREN_MAX + "/" + i;
            try {
                client.create().creatingParentsIfNeeded().forPath(path);
                print(ACKNOWLEDGED, path);
            } catch (Exception e) {
                print("unknown outcome ", e.toString());
            }
            LockSupport.parkNanos(WRITE_PAUSE.toNanos());
        }
    }

    /** One thread releases and counts, so a release cannot fall between two looks of a count. */
    private static void passLatch(List<CuratorFramework> clients) throws Exception {
        List<LeaderLatch> latches = new ArrayList<>();
        for (CuratorFramework client : clients) {
            latches.add(join(client));
        }
        for (long look = 1; ; look++) {
            List<LeaderLatch> holders =
                    latches.stream().filter(LeaderLatch::hasLeadership).toList();
            if (holders.size() > 1) {
                print(
                        TWO_HOLDERS,
                        holders.stream().map(LeaderLatch::getOurPath).toList().toString());
            } else if (holders.size() == 1 && look % LOOKS_PER_TERM == 0) {
                int id = latches.indexOf(holders.getFirst());
                print(TERM, "client " + id);
                latches.get(id).close();
                latches.set(id, join(clients.get(id)));
            }
            LockSupport.parkNanos(LOOK_PAUSE.toNanos());
        }
    }

    private static LeaderLatch join(CuratorFramework client) throws Exception {
        LeaderLatch latch = new LeaderLatch(client, "/latch");
        latch.start();
        return latch;
    }

    private static void print(String kind, String text) {
        System.out.println(kind + System.currentTimeMillis() + " " + text);
    }

    /** What the program has printed after a kind of event. */
    record Line(long time, String text) {
        static List<Line> all(Program program, String kind) throws IOException {
            return program.printed(kind).stream()
                    .map(line -> line.split(" ", 2))
                    .map(words -> new Line(Long.parseLong(words[0]), words[1]))
                    .toList();
        }
    }
}
