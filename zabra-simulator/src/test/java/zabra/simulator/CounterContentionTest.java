package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.protocol.Stat;
import zabra.simulator.application.SimulatedDriver;

/** The work for one addition does not grow with the number of clients. */
final class CounterContentionTest {
    private static final int ADDITIONS = 4;
    private static final int WRITES_FOR_AN_ADDITION_MAX = 4;

    @ParameterizedTest
    @ValueSource(ints = {5, 50})
    void fewWritesAreRefused(int clients) {
        ScriptedEnsemble ensemble = new ScriptedEnsemble(1).serving();
        List<Reply<Long>> sums = new ArrayList<>();
        List<ZabraClient> all = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            SimulatedDriver driver = new SimulatedDriver(ensemble.world(), "c" + i, "c" + i);
            all.add(ClientSession.connect(ZabraClient.to("s1,s2,s3"), driver));
            Counter counter = new Counter(all.getLast(), "/counter");
            for (int n = 0; n < ADDITIONS; n++) {
                sums.add(counter.add(1));
            }
        }
        ensemble.await("all have added", () -> sums.stream().allMatch(Reply::isDone));

        assertThat(sums.stream().map(Reply::resultNow).sorted())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, sums.size()).boxed().toList());
        Reply<Stat> last = all.getFirst().set("/counter", null, ZabraClient.ANY_VERSION);
        ensemble.await("the reply comes", last::isDone);
        // A refused write takes a zxid, too.
        assertThat(position(last.resultNow().mzxid()) - position(last.resultNow().czxid()))
                .isLessThan((long) WRITES_FOR_AN_ADDITION_MAX * sums.size());
    }

    private static long position(long zxid) {
        return (zxid >>> Integer.SIZE) * ScriptedEnsemble.EPOCH_LENGTH + (int) zxid;
    }
}
