package zabra.interop.ensemble;

import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Servers are killed, paused and cut off in ensembles of every mix of the two products, under load,
 * and every promise is kept: {@code -Dinterop.faults} in all, in ensembles of {@code
 * -Dinterop.servers=3,5}, from {@code -Dinterop.seed} on, against ZooKeeper {@code
 * -Dinterop.version}, the newest unless it is said.
 */
final class MixedFaultTest {
    private static final List<Fault.Kind> KINDS =
            List.of(
                    Fault.Kind.KILL,
                    Fault.Kind.CUT_OFF,
                    Fault.Kind.FREEZE,
                    Fault.Kind.CUT_FROM_LEADER,
                    Fault.Kind.STOP);

    @TempDir Path directory;

    @Test
    @Tag("soak")
    void everyMixKeepsWhatItPromised() throws Exception {
        List<List<ServerKind>> mixes = new ArrayList<>();
        for (String size : System.getProperty("interop.servers", "3").split(",", -1)) {
            mixes.addAll(mixes(Integer.parseInt(size)));
        }
        strike(mixes, Integer.getInteger("interop.faults", 10));
    }

    /** One of ours, two of ours, and so on, always with one of the other's. */
    private static List<List<ServerKind>> mixes(int size) {
        List<List<ServerKind>> mixes = new ArrayList<>();
        for (int ours = 1; ours < size; ours++) {
            List<ServerKind> kinds = new ArrayList<>(Collections.nCopies(ours, ZABRA));
            kinds.addAll(Collections.nCopies(size - ours, REFERENCE));
            mixes.add(kinds);
        }
        return mixes;
    }

    private void strike(List<List<ServerKind>> mixes, int faults) throws Exception {
        long seed = Long.getLong("interop.seed", 1);
        ServerOptions options =
                Ensemble.quick()
                        .withVersion(System.getProperty("interop.version", ""))
                        .withProperty("zookeeper.jmx.log4j.disable", "true");
        int struck = 0;
        for (int i = 0; i < mixes.size(); i++) {
            SplittableRandom random = new SplittableRandom(seed + i);
            int until = faults * (i + 1) / mixes.size();
            Ensemble ensemble =
                    Ensemble.start(directory.resolve("mix" + i), mixes.get(i), options, List.of());
            try (Drill drill = new Drill(ensemble, Pace.BUSY)) {
                drill.say("seed " + (seed + i) + ", " + mixes.get(i));
                for (int number = 0; struck < until; number++, struck++) {
                    drill.strike(Fault.any(KINDS, drill.ensemble(), number, random), random);
                }
                drill.check();
            }
        }
    }
}
