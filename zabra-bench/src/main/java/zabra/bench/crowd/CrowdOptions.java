package zabra.bench.crowd;

import static zabra.bench.BenchTarget.check;

import java.time.Duration;
import zabra.bench.BenchTarget;

/**
 * The size of a scenario.
 *
 * @param sessions how many, 1 … 100,000; the process needs a file handle for each
 * @param each watches or ephemerals of each session, where the scenario has some, 1 … 1,000,000
 * @param rounds how often it is repeated, where it is
 * @param rate writes a second of those who look on, where there are some
 * @param timeout the time limit of each step
 */
public record CrowdOptions(
        BenchTarget target, int sessions, int each, int rounds, double rate, Duration timeout) {

    public CrowdOptions {

        check(sessions >= 1 && sessions <= 100_000, "--sessions must be 1 to 100000");
        check(each >= 1 && each <= 1_000_000, "--each must be 1 to 1000000");
        check(rounds >= 1, "--rounds must be positive");
        check(rate > 0 && rate <= 10_000, "--rate must be above 0, to 10000");

        check(timeout.isPositive(), "--patience must be positive");
    }
}
