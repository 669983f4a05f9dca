package zabra.cli.aot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import zabra.bench.crowd.CrowdException;
import zabra.bench.crowd.CrowdOptions;
import zabra.bench.crowd.Cue;
import zabra.bench.crowd.Occasion;
import zabra.bench.load.Bench;
import zabra.bench.load.BenchException;
import zabra.bench.load.BenchOptions;
import zabra.bench.load.Workload;
import zabra.client.FourLetterWord;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpClient;

/**
 * What servers are asked in their training run: all that clients ask, and each of it so often that
 * the JVM's second compiler sees it. A branch that is not taken here is compiled away in the
 * servers that use the profiles, and each of its methods is compiled again when a client takes it.
 * What is not asked at all works as well later; its classes are only loaded from the jars then.
 */
final class Lessons {
    private static final int PATIENCE_MILLIS = 30_000;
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

    private Lessons() {}

    /** Fills a server with what a later start finds on its disk. */
    static void history(InetSocketAddress server) throws IOException {
        load(List.of(server), Workload.CREATE, HISTORY, true);
    }

    /**
     * Asks all of it.
     *
     * @param servers that serve the same data
     */
    static void on(List<InetSocketAddress> servers) throws IOException, InterruptedException {
        try {
            for (Occasion occasion : List.of(Occasion.STORM, Occasion.FANOUT, Occasion.WATCHES)) {
                occasion.run(
                        new CrowdOptions(
                                servers,
                                50,
                                20,
                                9,
                                1,
                                Duration.ofMillis(PATIENCE_MILLIS),
                                Duration.ofMillis(PATIENCE_MILLIS),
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
     * Asks what operators and probes ask.
     *
     * @param clients where a server serves clients
     * @param pages where it answers probes
     */
    static void watch(InetSocketAddress clients, InetSocketAddress pages)
            throws IOException, InterruptedException {
        for (String word : List.of("ruok", "srvr", "mntr", "cons")) {
            FourLetterWord.ask(clients, word, PATIENCE_MILLIS, Socket::new);
        }
        HttpClient.plain()
                .get("127.0.0.1", pages.getPort(), "/readyz")
                .filter(HttpAnswer::isOk)
                .orElseThrow(() -> new IOException("the training failed: the server is not ready"));
    }
}
