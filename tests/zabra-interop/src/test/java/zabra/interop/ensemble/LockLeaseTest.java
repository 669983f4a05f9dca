package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Our lock on an ensemble of ZooKeeper, whose followers answer pings until syncLimit without their
 * leader.
 */
@Tag("soak")
@Timeout(180)
final class LockLeaseTest {
    @Test
    void aHolderAtACutOffFollowerIsToldBeforeTheLockPassesOn(@TempDir Path directory)
            throws Exception {
        ServerOptions options = Ensemble.quick().with("tickTime", "2000").with("syncLimit", "10");
        try (Ensemble ensemble =
                Ensemble.start(
                        directory, Ensemble.all(ServerKind.REFERENCE, 3), options, List.of())) {
            Member follower = ensemble.followers().getFirst();
            try (ZabraClient ann = connect(follower);
                    ZabraClient bob = connect(ensemble.leader())) {
                Grant first = new Lock(ann, "/lock").acquire();
                CompletableFuture<String> loss = new CompletableFuture<>();
                first.onLost(loss::complete);
                assertThat(new Lock(bob, "/lock").tryAcquire(ann.sessionTimeout().multipliedBy(2)))
                        .isEmpty();
                assertThat(first.isHeld()).isTrue();

                ensemble.network().cutOff(List.of(follower.id()));

                assertThat(new Lock(bob, "/lock").acquire().fencingNumber())
                        .isGreaterThan(first.fencingNumber());
                assertThat(loss)
                        .isCompletedWithValue("the servers have not confirmed the session in time");
            }
        }
    }

    private static ZabraClient connect(Member server) {
        return ZabraClient.to("127.0.0.1:" + server.port())
                .sessionTimeout(Duration.ofSeconds(4))
                .connect();
    }
}
