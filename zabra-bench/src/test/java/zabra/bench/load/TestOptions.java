package zabra.bench.load;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import zabra.bench.BenchTarget;

/** Builds options that differ from the usual ones in a few values. */
final class TestOptions {
    private final List<InetSocketAddress> servers;
    private final Workload workload;
    private int connections = 64;
    private int outstanding = 16;
    private int dataSize = 100;

    private int znodes;
    private int readPercent = 90;
    private Duration warmup = Duration.ofSeconds(3);
    private Duration duration = Duration.ofSeconds(10);
    private double rate;
    private int burst = 1;
    private long operations;
    private int threads = 1;

    TestOptions(List<InetSocketAddress> servers, Workload workload) {
        this.servers = servers;
        this.workload = workload;
    }

    TestOptions connections(int value) {
        connections = value;
        return this;
    }

    TestOptions outstanding(int value) {
        outstanding = value;
        return this;
    }

    TestOptions dataSize(int value) {
        dataSize = value;
        return this;
    }

    TestOptions znodes(int value) {
        znodes = value;
        return this;
    }

    TestOptions readPercent(int value) {
        readPercent = value;
        return this;
    }

    TestOptions warmup(Duration value) {
        warmup = value;
        return this;
    }

    TestOptions duration(Duration value) {
        duration = value;
        return this;
    }

    TestOptions rate(double value) {
        rate = value;
        return this;
    }

    TestOptions burst(int value) {
        burst = value;
        return this;
    }

    TestOptions operations(long value) {
        operations = value;
        return this;
    }

    TestOptions threads(int value) {
        threads = value;
        return this;
    }

    BenchOptions build() {
        return new BenchOptions(
                new BenchTarget(servers, Duration.ofSeconds(30)),
                new BenchOptions.Requests(workload, dataSize, 0, znodes, readPercent),
                new BenchOptions.Load(connections, outstanding, threads, rate, burst),
                new BenchOptions.Length(warmup, duration, operations),
                List.of(),
                false);
    }
}
