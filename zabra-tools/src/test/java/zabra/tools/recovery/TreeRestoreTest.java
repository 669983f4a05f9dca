package zabra.tools.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.recovery.NewId;
import zabra.recovery.Request.EpochChoice;
import zabra.server.config.ConfigReader;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.ScriptedServer;
import zabra.tools.history.Source;

final class TreeRestoreTest {
    @TempDir Path data;
    private ScriptedServer server;

    @BeforeEach
    void write() throws IOException {
        server = new ScriptedServer(data, 0);
        server.commit(1, 3);
        Files.writeString(data.resolve("myid"), "1");
    }

    private TreeRestore plan(Path target, Moment moment, EpochChoice choice) throws IOException {
        RestoreTool tool = new RestoreTool(new DataLocation(target, null), true, true);
        try (Source source = Source.open(data.toString(), null, null)) {
            return new TreeRestore(
                    tool,
                    source,
                    moment,
                    choice,
                    NewId::withoutPlan,
                    false,
                    new Replay(false, _ -> {}, _ -> {}));
        }
    }

    private void rewind(Path target) throws IOException {
        plan(target, new Moment(Moment.Kind.ZXID, 2), new EpochChoice.Derived()).apply();
    }

    private long plannedEpoch(Path target, Instant now) throws IOException {
        return plan(target, Moment.END, new EpochChoice.Planned(now)).tree().epoch();
    }

    @Test
    void aLaterPlanForEmptyDisksHasAHigherEpoch(@TempDir Path empty) throws IOException {
        Instant first = Instant.parse("2027-03-01T12:00:00Z");
        assertThat(plannedEpoch(empty, first.plusSeconds(600)))
                .isEqualTo(plannedEpoch(empty, first) + 60);
        assertThat(plannedEpoch(empty, Instant.EPOCH)).as("with an unset clock").isEqualTo(2000);
    }

    /** The usual images write a myid for a single server, too. */
    @Test
    void aSingleServerWithAMyidIsNotTakenForAMemberAfterwards() throws Exception {
        rewind(data);
        assertThat(
                        ConfigReader.of(Map.of(), new Properties())
                                .read(null, List.of("dataDir=" + data, "clientPort=2181"))
                                .warnings())
                .isEmpty();
    }

    @Test
    void aMemberAndANewDirectoryGetTheNewEpoch(@TempDir Path empty) throws IOException {
        Files.writeString(server.file("acceptedEpoch"), "0");
        for (Path target : List.of(empty, data)) {
            rewind(target);
            assertThat(target.resolve("version-2/currentEpoch")).hasContent("2000");
        }
    }
}
