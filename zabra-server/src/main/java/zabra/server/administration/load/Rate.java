package zabra.server.administration.load;

import zabra.admin.reports.Reports.Rates;
import zabra.peer.load.Sample;
import zabra.protocol.Effect;
import zabra.protocol.OpCode;

/** The load that a group of samples stands for. */
final class Rate {
    private double requests;
    private double writes;
    private double bytes;
    private double variance;

    void add(Sample sample) {
        double count = sample.weight() * sample.requests();
        requests += count;
        writes += isWrite(sample.op()) ? count : 0;
        bytes += sample.weight() * sample.bytes();
        // A sample of a multi has one of its paths, so this also holds for the rows of paths.
        variance += count * (count - 1);
    }

    private static boolean isWrite(OpCode op) {
        return op.effect() instanceof Effect.Write;
    }

    double requests() {
        return requests;
    }

    double bytes() {
        return bytes;
    }

    Rates perSecond(double seconds) {
        return new Rates(
                requests / seconds,
                writes / seconds,
                bytes / seconds,
                2 * Math.sqrt(variance) / seconds);
    }
}
