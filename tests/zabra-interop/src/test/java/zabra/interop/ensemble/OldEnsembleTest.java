package zabra.interop.ensemble;

import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/** Ensembles of old servers of ZooKeeper become Zabra's one by one, and old ones again. */
final class OldEnsembleTest {
    @TempDir Path directory;

    @Test
    @Tag("soak")
    void theOldestIsReplacedAndPutBack() throws Exception {
        replaceAndPutBack("3.5.5");
    }

    /** It takes clients that send nothing that came with 3.5: see {@code docs/migration.md}. */
    @Test
    @Tag("soak")
    void oneOfTheTimeBeforeIsReplacedAndPutBackUnderOldClients() throws Exception {
        replaceAndPutBack("3.4.10");
    }

    @Test
    @Tag("soak")
    void aLaterOneIsReplacedAndPutBack() throws Exception {
        replaceAndPutBack("3.7.2");
    }

    @Test
    void thePreviousReleaseIsReplacedAndPutBack() throws Exception {
        replaceAndPutBack("3.9.5");
    }

    private void replaceAndPutBack(String version) throws Exception {
        ServerOptions options =
                Ensemble.quick()
                        .withVersion(version)
                        .withProperty("zookeeper.jmx.log4j.disable", "true");
        List<ServerKind> kinds = Ensemble.all(REFERENCE, 3);
        try (Drill drill = new Drill(Ensemble.startDirect(directory, kinds, options), Pace.CALM)) {
            Ensemble ensemble = drill.ensemble();
            for (ServerKind next : List.of(ZABRA, REFERENCE)) {
                for (Member member : ensemble.members()) {
                    member.stop();
                    member.become(next);
                    ensemble.start(member);
                    drill.awaitWhole("the time after " + member + " came");
                    drill.say(member + " came");
                }
            }
            drill.check();
        }
    }
}
