package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import zabra.cli.check.CheckCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;

/** What {@code zabra check} says of an ensemble of ZooKeeper, and of a follower that lags. */
final class CheckedEnsembleTest {
    @TempDir Path directory;

    private final StringWriter out = new StringWriter();

    private int check(Ensemble ensemble) {
        out.getBuffer().setLength(0);
        int code =
                new CommandLine(new CheckCommand())
                        .setOut(new PrintWriter(out, true))
                        .execute(ensemble.connectString());
        if (Boolean.getBoolean("interop.talk")) {
            System.out.println(out);
        }
        return code;
    }

    @Test
    void aFollowerThatLagsBlocks() throws Exception {
        try (Ensemble ensemble =
                Ensemble.start(
                        directory,
                        Ensemble.all(ServerKind.REFERENCE, 3),
                        // A follower that hears nothing goes on for 20 s.
                        Ensemble.quick().with("syncLimit", "40"),
                        List.of())) {
            assertThat(check(ensemble)).as(out.toString()).isZero();
            assertThat(out.toString()).contains("Each server can be replaced while clients go on");
            Member leader = ensemble.leader();
            Member follower = ensemble.followers().getFirst();
            ensemble.network().cut(follower.id(), leader.id());
            try (RawClient client = RawClient.connect(leader.port(), 60_000)) {
                for (int i = 0; i < 100; i++) {
                    client.succeed(Request.create("/znode" + i, null, 0));
                }
                client.succeed(Request.create("/zookeeper/limits", null, 0));
                assertThat(check(ensemble)).isEqualTo(1);
                assertThat(out.toString())
                        .contains("There is a znode /zookeeper/limits")
                        .contains("127.0.0.1:" + follower.port())
                        // The second one where the machine was too slow for the first.
                        .containsPattern(
                                "BLOCKING  (It lags behind|It answers, but serves nobody)");
            }
        }
    }
}
