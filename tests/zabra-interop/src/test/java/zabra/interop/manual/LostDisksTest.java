package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.Created;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.tools.connect.Purpose;
import zabra.tools.connect.ServerAddress;
import zabra.tools.connect.ServerProbe;

/**
 * Leaders die and the store is absent under load. Then all disks are lost, and S3 brings the data
 * back.
 */
@Tag("soak")
final class LostDisksTest extends ThreeServers {
    private static final Duration LOSS_MAX = Duration.ofSeconds(10);

    /** The names of the acknowledged znodes, with the times of their requests. */
    private final Map<String, Long> acknowledged = new HashMap<>();

    private final Map<Integer, Process> servers = new HashMap<>();
    private int next;

    static String[] kinds() {
        return System.getProperty("disks.kinds", "ZABRA,REFERENCE").split(",", -1);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theRestoreLacksAtMostTheLastTenSeconds(ServerKind kind) throws Exception {
        try (SeaweedFs weed = new SeaweedFs(home)) {
            weed.start();
            String variables =
                    weed.environment().entrySet().stream()
                            .map(entry -> "export " + entry + "\n")
                            .collect(Collectors.joining());
            for (int sid = 1; sid <= 3; sid++) {
                configure(sid, "snapCount=5000\n" + line(1) + line(2) + line(3));
                servers.put(sid, spawn(sid, kind));
                spawn(
                        sid,
                        List.of(
                                "bash",
                                "-c",
                                variables + "exec zabra backup zoo.cfg --to " + SeaweedFs.STORE));
            }
            write(8, () -> {});
            killLeader(kind);
            weed.kill();
            killLeader(kind);
            weed.start();
            killLeader(kind);
            write(15, this::stopAll);
            long end = Collections.max(acknowledged.values());
            System.out.println(shell.type(home, variables + "zabra verify " + SeaweedFs.STORE));
            for (int sid = 1; sid <= 3; sid++) {
                loseDisk(sid);
                shell.type(
                        place(sid), variables + "zabra restore zoo.cfg --from " + SeaweedFs.STORE);
            }
            for (int sid = 1; sid <= 3; sid++) {
                spawn(sid, kind);
            }
            int written = acknowledged.size();
            try (ZabraClient client = client(1)) {
                client.children("/").await().names().forEach(acknowledged::remove);
            }
            Duration lost =
                    Duration.ofNanos(end - acknowledged.values().stream().reduce(end, Math::min));
            System.out.println(
                    kind
                            + ": lost "
                            + acknowledged.size()
                            + " of "
                            + written
                            + " writes, of the last "
                            + lost);
            assertThat(written).isGreaterThan(acknowledged.size());
            assertThat(lost).isLessThan(LOSS_MAX);
        }
    }

    private void killLeader(ServerKind kind) throws Exception {
        AtomicInteger leader = new AtomicInteger();
        Await.until(
                "a leader",
                TIMEOUT,
                () ->
                        ServerProbe.byWords(
                                        ServerAddress.of(
                                                ConnectString.parse(
                                                                address(
                                                                        leader.updateAndGet(sid ->
                                                                                sid % 3 + 1)))
                                                        .servers()
                                                        .getFirst()),
                                        Socket::new,
                                        Purpose.CHECK)
                                .mode()
                                .equals("leader"));
        write(1, () -> kill(servers.get(leader.get())));
        write(4, () -> {});
        servers.put(leader.get(), spawn(leader.get(), kind));
        write(6, () -> {});
    }

    /** Writes for a while, and runs the fault while requests are in flight. */
    private void write(int seconds, Runnable fault) throws InterruptedException {
        try (ZabraClient client =
                ZabraClient.to(address(1) + "," + address(2) + "," + address(3))
                        .connectionWait(Duration.ofSeconds(5))
                        .connect()) {
            long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
            for (boolean last = false; !last; ) {
                List<Reply<Created>> replies =
                        IntStream.range(0, 10)
                                .mapToObj(_ -> client.create("/" + next++, new byte[100]))
                                .toList();
                long sent = System.nanoTime();
                last = sent > end;
                if (last) {
                    fault.run();
                }
                for (Reply<Created> reply : replies) {
                    try {
                        acknowledged.put(reply.await().path().substring(1), sent);
                    } catch (ClientException e) {
                        // A write without a reply may be lost.
                    }
                }
            }
        }
    }
}
