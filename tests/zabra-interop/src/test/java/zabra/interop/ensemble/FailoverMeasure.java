package zabra.interop.ensemble;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * The measurement of {@code bench/failover}: what clients see when one of three servers fails.
 * Zabra and the reference run in turns, {@code -Dinterop.rounds} times. The outcomes go to {@code
 * -Dinterop.results} as JSON.
 */
final class FailoverMeasure {
    private static final int WRITES_BEFORE = 250;
    private static final int WRITES_AFTER = 50;

    @TempDir Path directory;

    private final List<String> outcomes = new ArrayList<>();

    private enum Failure {
        LEADER_STOPPED,
        LEADER_KILLED,
        LEADER_SILENT,
        FOLLOWER_KILLED
    }

    @Test
    void measure() throws Exception {
        try (Ensemble zabra = start(ServerKind.ZABRA);
                Ensemble reference = start(ServerKind.REFERENCE)) {
            for (int round = Integer.getInteger("interop.rounds", 3); round > 0; round--) {
                for (Failure failure : Failure.values()) {
                    measure(zabra, failure);
                    measure(reference, failure);
                }
                Files.writeString(
                        Path.of(System.getProperty("interop.results")),
                        "[\n" + String.join(",\n", outcomes) + "\n]\n");
            }
        }
    }

    private Ensemble start(ServerKind kind) {
        ServerOptions options =
                ServerOptions.defaults()
                        .with("tickTime", "2000")
                        .with("initLimit", "10")
                        .with("syncLimit", "5");
        return Ensemble.startDirect(directory.resolve(kind.name()), Ensemble.all(kind, 3), options);
    }

    private void measure(Ensemble ensemble, Failure failure) throws Exception {
        Member victim =
                failure.name().startsWith("LEADER")
                        ? ensemble.leader()
                        : ensemble.followers().getFirst();
        Map<Member, TimedWriter> writers = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                for (Member member : ensemble.members()) {
                    writers.put(member, new TimedWriter(ensemble, member));
                    var _ = threads.submit(writers.get(member));
                }
                awaitWrites(writers.values(), WRITES_BEFORE);
                writers.values().forEach(TimedWriter::reset);
                strike(victim, failure);
                awaitWrites(writers.values(), WRITES_AFTER);
                writers.forEach(
                        (member, writer) -> record(member, failure, member != victim, writer));
            } finally {
                writers.values().forEach(TimedWriter::stop);
            }
        }

        victim.kill();
        ensemble.start(victim);

        ensemble.awaitAll();
    }

    private static void strike(Member victim, Failure failure) {
        switch (failure) {
            case LEADER_STOPPED -> victim.stop();
            case LEADER_KILLED, FOLLOWER_KILLED -> victim.kill();
            case LEADER_SILENT -> victim.freeze();
        }
    }

    private static void awaitWrites(Collection<TimedWriter> writers, int count) {
        Map<TimedWriter, Integer> goals = new HashMap<>();
        writers.forEach(writer -> goals.put(writer, writer.writes() + count));
        Await.until(
                "all clients write",
                Ensemble.PATIENCE,
                () -> writers.stream().allMatch(writer -> writer.writes() >= goals.get(writer)));
    }

    private void record(Member member, Failure failure, boolean healthy, TimedWriter writer) {
        String json =
                "{'kind': '%s', 'fault': '%s', 'healthy': %b, 'gapMillis': %d, 'disconnects': %d}"
                        .formatted(
                                member.kind().name(),
                                failure,
                                healthy,
                                writer.gapMillis(),
                                writer.disconnects());
        outcomes.add(json.replace('\'', '"'));
        System.out.println(outcomes.getLast());
    }
}
