package zabra.tools.aot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import zabra.bench.crowd.CrowdException;
import zabra.bench.crowd.CrowdOptions;
import zabra.bench.crowd.CrowdScenario;
import zabra.bench.crowd.Cue;
import zabra.bench.load.Bench;
import zabra.bench.load.BenchException;
import zabra.bench.load.BenchOptions;
import zabra.bench.load.Workload;
import zabra.client.FourLetterWord;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpClient;

/**
 * The requests of the training run. Each kind is sent often enough for the optimizing compiler to
 * see it. The JVM drops branches that the training never takes, and compiles their methods again
 * when a client takes them.
 */
final class TrainingLoad {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final Duration EACH = Duration.ofMillis(500);
    private static final Duration HISTORY = Duration.ofSeconds(2);

    private static final List<Workload> LOADS =
            List.of(
                    Workload.WRITE,
                    Workload.CREATE,
                    Workload.EPHEMERAL,
                    Workload.CHILDREN,
                    Workload.EXISTS,
                    Workload.READ,
                    Workload.MIX);

    private TrainingLoad() {}

    /** Writes data, so that the next start trains the recovery. */
    static void fillData(InetSocketAddress server) throws IOException {
        load(List.of(server), Workload.CREATE, HISTORY, true);
    }

    /**
     * Runs every workload.
     *
     * @param servers that serve the same data
     */
    static void runAll(List<InetSocketAddress> servers) throws IOException, InterruptedException {
        try {
            for (CrowdScenario scenario :
                    List.of(CrowdScenario.STORM, CrowdScenario.FANOUT, CrowdScenario.WATCHES)) {
                scenario.run(
                        new CrowdOptions(
                                servers,
                                50,
                                20,
                                9,
                                1,
                                Duration.ofMillis(TIMEOUT_MILLIS),
                                Duration.ofMillis(TIMEOUT_MILLIS),
                                Optional.empty()),
                        Cue.NOBODY);
            }
        } catch (CrowdException e) {
            throw failed(e);
        }
        for (Workload load : LOADS) {
            load(servers, load, EACH, false);
        }
        for (InetSocketAddress server : servers) {
            MixedRequests.ask(server, EACH.toNanos());
        }
    }

    private static void load(
            List<InetSocketAddress> servers, Workload load, Duration duration, boolean keep)
            throws IOException {
        BenchOptions options =
                BenchOptions.builder(servers, load)
                        .connections(60)
                        .warmup(Duration.ZERO)
                        .duration(duration)
                        .readPercent(50)
                        .keep(keep)
                        .build();
        try {
            new Bench(options, _ -> {}).run();
        } catch (BenchException e) {
            throw failed(e);
        }
    }

    private static IOException failed(RuntimeException cause) {
        return new IOException("the training failed: " + cause.getMessage(), cause);
    }

    /**
     * Sends four-letter words and a readiness probe.
     *
     * @param clients where a server serves clients
     * @param pages where it answers probes
     */
    static void askStatus(InetSocketAddress clients, InetSocketAddress pages)
            throws IOException, InterruptedException {
        for (String word : List.of("ruok", "srvr", "mntr", "cons")) {
            FourLetterWord.ask(clients, word, TIMEOUT_MILLIS, Socket::new);
        }
        HttpClient.plain()
                .get("127.0.0.1", pages.getPort(), "/readyz")
                .filter(HttpAnswer::isOk)
                .orElseThrow(() -> new IOException("the training failed: the server is not ready"));
    }
}
