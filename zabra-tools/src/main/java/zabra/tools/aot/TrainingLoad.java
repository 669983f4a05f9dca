package zabra.tools.aot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import zabra.bench.BenchException;
import zabra.bench.BenchTarget;
import zabra.bench.crowd.CrowdOptions;
import zabra.bench.crowd.CrowdScenario;
import zabra.bench.crowd.Cue;
import zabra.bench.load.Bench;
import zabra.bench.load.BenchOptions;
import zabra.bench.load.Workload;
import zabra.client.FourLetterWord;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpClient;

/** The requests of the training run. They make the servers load their classes. */
final class TrainingLoad {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration EACH = Duration.ofMillis(100);
    private static final Duration HISTORY = Duration.ofMillis(500);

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
    static void fillData(InetSocketAddress server) {
        load(List.of(server), Workload.CREATE, HISTORY, true);
    }

    /**
     * Runs every workload.
     *
     * @param servers that serve the same data
     */
    static void runAll(List<InetSocketAddress> servers) throws InterruptedException {
        CrowdOptions options =
                new CrowdOptions(new BenchTarget(servers, TIMEOUT), 50, 20, 9, 1, TIMEOUT);
        CrowdScenario.STORM.run(options, Cue.NOBODY);
        CrowdScenario.FANOUT.run(options, Cue.NOBODY);
        CrowdScenario.WATCHES.run(options, Cue.NOBODY);
        for (Workload load : LOADS) {
            load(servers, load, EACH, false);
        }
        for (InetSocketAddress server : servers) {
            MixedRequests.ask(server);
        }
    }

    /** Writes at each member, before and after the cue has killed the leader. */
    static void failOver(List<InetSocketAddress> members, Cue kill) {
        BenchTarget target = new BenchTarget(members, TIMEOUT);
        try {
            CrowdScenario.GAP.run(new CrowdOptions(target, members.size(), 1, 1, 1, TIMEOUT), kill);
        } catch (BenchException e) {
            // On busy cores the writers may not return in time. The election has loaded its
            // classes.
        }
    }

    private static void load(
            List<InetSocketAddress> servers, Workload load, Duration duration, boolean keep) {
        BenchOptions options =
                new BenchOptions(
                        new BenchTarget(servers, TIMEOUT),
                        new BenchOptions.Requests(load, 100, 0, 0, 50),
                        new BenchOptions.Load(60, 16, 1, 0, 1),
                        new BenchOptions.Length(Duration.ZERO, duration, 0),
                        List.of(),
                        keep);
        new Bench(options, _ -> {}).run();
    }

    /**
     * Sends four-letter words and a readiness probe.
     *
     * @param clients where a server serves clients
     * @param pages where it answers probes
     */
    static void askStatus(InetSocketAddress clients, InetSocketAddress pages) throws IOException {
        for (String word : List.of("ruok", "srvr", "mntr", "cons")) {
            FourLetterWord.ask(clients, word, (int) TIMEOUT.toMillis(), Socket::new);
        }
        Optional<HttpAnswer> ready =
                HttpClient.plain().get("127.0.0.1", pages.getPort(), "/readyz");
        if (ready.filter(HttpAnswer::isOk).isEmpty()) {
            throw new IOException("the training failed: the server is not ready");
        }
    }
}
