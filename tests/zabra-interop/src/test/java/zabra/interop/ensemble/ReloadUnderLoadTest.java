package zabra.interop.ensemble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.admin.reports.Reload;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerOptions;
import zabra.protocol.Zxid;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Purpose;
import zabra.tools.data.DataLocation;
import zabra.tools.reload.ReloadRun;

/** Reloads good, wrong and half-written files under Curator's latches. */
final class ReloadUnderLoadTest extends LatchedEnsemble {
    private final long seed = Long.getLong("interop.seed", 1);
    private final Random random = new Random(seed);
    private int refused;

    @Test
    void noClientIsDisconnectedAndNothingGrows() throws Exception {
        reloadUnderLoad(withSteadyLeader(), Integer.getInteger("interop.reloads", 90));
    }

    /** Sessions of four seconds need a machine that does nothing else. */
    @Tag("soak")
    @Test
    void noClientIsDisconnectedAndNothingGrowsWithTheUsualTicks() throws Exception {
        reloadUnderLoad(withTicks(2_000), Integer.getInteger("interop.reloads", 1_000));
    }

    private void reloadUnderLoad(ServerOptions options, int reloads) throws Exception {
        try (Ensemble ensemble = start(options)) {
            connectClients(ensemble);
            for (LatchedWriter client : clients.values()) {
                client.watch();
            }
            awaitWritesAndLatch(clients.values());
            List<LatchedWriter> holder = holders();
            long epoch = epoch(ensemble);
            for (int i = 0; i < reloads; i++) {
                work();
                reload(ensemble.member(1 + i % 3));
                assertThat(holders()).as("seed %s", seed).isEqualTo(holder);
            }
            awaitWritesAndLatch(clients.values());
            System.out.printf(
                    "%d reloads, %d refused, %d writes%n", reloads, refused, checkWrites(ensemble));
            assertThat(epoch(ensemble)).as("the epoch, with seed %s", seed).isEqualTo(epoch);
            assertThat(refused).isBetween(reloads / 4, reloads * 3 / 4);
            assertThat(clients.values())
                    .allMatch(client -> client.disconnects() == 0)
                    .flatMap(LatchedWriter::problems)
                    .isEmpty();
            assertThat(settingsInHeap(ensemble.member(1)))
                    .isNotEmpty()
                    .allMatch(count -> count < 10);
        } finally {
            clients.values().forEach(LatchedWriter::close);
        }
    }

    private static long epoch(Ensemble ensemble) throws IOException {
        return Zxid.epoch(Long.decode(FourLetterWord.zxid(ensemble.leader().port())));
    }

    private List<LatchedWriter> holders() {
        return clients.values().stream().filter(LatchedWriter::holdsLatch).toList();
    }

    private void reload(Member member) throws Exception {
        Path file = member.directory().resolve("zoo.cfg");
        String original = Files.readString(file);
        String text =
                original
                        + "maxCnxns=%s\nglobalOutstandingLimit=%s\nlargeRequestThreshold=%s\nsnapCount=%s\njute.maxbuffer=%s\nautopurge.purgeInterval=%s\nmember.zone=z%s\n"
                                .formatted(
                                        random.nextInt(900, 999),
                                        random.nextInt(1, 50),
                                        random.nextInt(100),
                                        random.nextInt(900, 999),
                                        random.nextInt(1 << 20, 2 << 20),
                                        random.nextInt(3),
                                        random.nextInt(3));
        int kind = random.nextInt(4);
        Files.writeString(
                file,
                switch (kind) {
                    case 0 -> text + "snapCount=many\n";
                    case 1 -> text.substring(0, random.nextInt(text.length()));
                    default -> text;
                });
        LocalTarget target = LocalTarget.of(new DataLocation(member.data(), null));
        try (AdminClient client =
                new AdminClient(
                        new Endpoints(
                                List.of(),
                                Optional.empty(),
                                target.connector(),
                                Optional.of(target),
                                false),
                        Purpose.OPERATIONS)) {
            ReloadRun run = new ReloadRun(false);
            run.check(client);
            Reload result = run.reload(client, kind != 1, _ -> {}).getFirst();
            assertThat(kind == 1 || ReloadRun.isDone(result) == (kind > 1))
                    .as("seed %s: %s", seed, result)
                    .isTrue();
            refused += result.succeeded() ? 0 : 1;
        }
        Files.writeString(file, original);
    }

    /** How many objects of each class that a reload creates are still reachable. */
    private static List<Integer> settingsInHeap(Member member) throws IOException {
        Process jcmd =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/jcmd",
                                Long.toString(member.pid()),
                                "GC.class_histogram")
                        .start();
        return new String(jcmd.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .filter(line ->
                        line.matches(
                                ".*zabra\\..*\\.(ServerConfig|ConfigOrigin|Settings|Reload|RequestLimits|NettyDialer)"))
                .map(line -> Integer.valueOf(line.strip().split(" +", -1)[1]))
                .toList();
    }
}
