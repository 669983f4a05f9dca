package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import zabra.client.ClientSession;
import zabra.client.CreateMode;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.EphemeralZnode;
import zabra.simulator.application.SimulatedDriver;

/** The real recipe with three simulated servers. */
final class EphemeralZnodeTest {
    private static final String PATH = "/services/web";

    private final ScriptedEnsemble ensemble = new ScriptedEnsemble(1).serving();
    private final ZabraClient ann = connect("ann");
    private final ZabraClient bob = connect("bob");

    private ZabraClient connect(String name) {
        ZabraClient client =
                ClientSession.connect(
                        ZabraClient.to("s1,s2,s3")
                                .sessionTimeout(Duration.ofSeconds(10))
                                .autoRecover(true),
                        new SimulatedDriver(ensemble.world(), name, name));
        result(client.sync("/"));
        return client;
    }

    private <T> T result(Reply<T> reply) {
        ensemble.await("the reply comes", reply::isDone);
        return reply.resultNow();
    }

    private EphemeralZnode keep(String path) {
        EphemeralZnode kept = EphemeralZnode.start(ann, path, new byte[] {1});
        result(kept.created());
        return kept;
    }

    private boolean existsLater(String path) {
        ensemble.run(5_000);
        return result(bob.exists(path)).isPresent();
    }

    @Test
    void itReturnsWithItsLatestDataAfterAnExpiredSession() {
        result(keep(PATH).update(new byte[] {2}));
        long first = ann.sessionId();
        ensemble.machines().forEach(server -> ensemble.network().cut("ann", server.name()));
        ensemble.run(15_000);
        assertThat(existsLater(PATH)).isFalse();

        ensemble.network().mendAll();
        ensemble.run(15_000);

        Znode znode = result(bob.get(PATH));
        assertThat(znode.data()).containsExactly(2);
        assertThat(znode.stat().ephemeralOwner()).isEqualTo(ann.sessionId()).isNotEqualTo(first);
    }

    @Test
    void itReturnsAfterADeleteUntilItIsClosed() {
        EphemeralZnode kept = keep("/top");
        result(bob.delete("/top", ZabraClient.ANY_VERSION));
        assertThat(existsLater("/top")).isTrue();
        kept.close();
        assertThat(existsLater("/top")).isFalse();
    }

    @Test
    void itWaitsForAnotherSessionAndNeverDeletesItsZnode() {
        result(bob.createWithParents(PATH, null, CreateMode.EPHEMERAL));
        EphemeralZnode.start(ann, PATH, new byte[0]).close();
        EphemeralZnode kept = EphemeralZnode.start(ann, PATH, new byte[0]);
        assertThat(existsLater(PATH)).isTrue();
        assertThat(kept.created()).isNotDone();
        result(bob.closeAsync());
        result(kept.created());
    }
}
