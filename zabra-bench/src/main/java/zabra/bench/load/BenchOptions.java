package zabra.bench.load;

import static zabra.bench.BenchTarget.check;

import java.time.Duration;
import java.util.List;
import zabra.bench.BenchTarget;

/**
 * What a benchmark measures. An invalid value throws {@link IllegalArgumentException}.
 *
 * @param pids server processes whose CPU time and memory are reported
 * @param keep leaves the znodes behind
 */
public record BenchOptions(
        BenchTarget target,
        Requests requests,
        Load load,
        Length length,
        List<Long> pids,
        boolean keep) {
    public BenchOptions {
        pids = List.copyOf(pids);
        if (requests.workload() == Workload.DEPTH1) {
            load = new Load(load.connections(), 1, load.threads(), load.rate(), 1);
        }
    }

    /**
     * Which requests are sent.
     *
     * @param dataSize bytes of a znode's data, 0 … 1,000,000
     * @param pathLength bytes of a created znode's path, at least; 0 for no padding
     * @param znodes created before the run, for all workloads but {@code create}; 0 for the default
     * @param readPercent of {@link Workload#MIX}, 0 … 100
     */
    public record Requests(
            Workload workload, int dataSize, int pathLength, int znodes, int readPercent) {
        private static final int DEFAULT_ZNODES = 1000;
        private static final int DEFAULT_CHILDREN = 10;

        public Requests {
            check(dataSize >= 0 && dataSize <= 1_000_000, "--size must be 0 to 1000000 bytes");
            check(pathLength >= 0 && pathLength <= 10_000, "--path must be 0 to 10000 bytes");
            check(znodes >= 0, "--znodes must not be negative");
            check(readPercent >= 0 && readPercent <= 100, "--reads must be 0 to 100 percent");
            if (znodes == 0) {
                znodes = workload == Workload.CHILDREN ? DEFAULT_CHILDREN : DEFAULT_ZNODES;
            }
        }
    }

    /**
     * How many requests are sent at a time, and how fast.
     *
     * @param connections sessions, 1 … 99,999
     * @param outstanding requests in flight per connection, 1 … 100,000
     * @param threads of the generator, 1 … 64
     * @param rate requests a second over all connections; 0 is the closed loop: as fast as replies
     *     come
     * @param burst requests that a connection sends at once in the open loop, 1 … {@code
     *     outstanding}
     */
    public record Load(int connections, int outstanding, int threads, double rate, int burst) {
        public Load {
            check(connections >= 1 && connections <= 99_999, "--connections must be 1 to 99999");
            check(outstanding >= 1 && outstanding <= 100_000, "--outstanding must be 1 to 100000");
            check(rate >= 0 && rate < 1e9, "--rate must be 0 (no limit) or a positive number");
            check(
                    burst >= 1 && burst <= outstanding,
                    "--burst must be 1 to what may be outstanding, " + outstanding);
            check(burst == 1 || rate > 0, "--burst goes with --rate");
            check(threads >= 1 && threads <= 64, "--threads must be 1 to 64");
            threads = Math.min(threads, connections);
        }
    }

    /**
     * How long the benchmark runs.
     *
     * @param operations ends the run after so many requests, warm-up included; 0: by duration alone
     */
    public record Length(Duration warmup, Duration duration, long operations) {
        public Length {
            check(!warmup.isNegative(), "--warmup must not be negative");
            check(duration.isPositive(), "--duration must be positive");
            check(operations >= 0, "--operations must not be negative");
        }
    }
}
