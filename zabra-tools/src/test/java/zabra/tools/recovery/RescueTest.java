package zabra.tools.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.history.Replay;
import zabra.tools.history.ScriptedServer;

final class RescueTest {
    @TempDir Path home;
    private ScriptedServer server;

    private Rescue plan(String settings) throws IOException {
        server = new ScriptedServer(home, 0);
        server.commit(1, 3);
        Files.writeString(home.resolve("myid"), "1");
        Path file =
                Files.writeString(
                        home.resolve("zoo.cfg"),
                        "initLimit=5\n"
                                + "syncLimit=5\n"
                                + "standaloneEnabled=false\n"
                                + "server.1=127.0.0.1:1:2;3\n"
                                + "dataDir="
                                + home
                                + "\n"
                                + settings);
        return new Rescue(file, new Replay(false, _ -> {}, _ -> {}));
    }

    @Test
    void keepsQuorumLoginsAndNeedsNoJaasFile() throws IOException {
        String logins = "quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\n";
        assertThat(plan(logins).apply()).isDirectory();
        assertThat(home.resolve("zoo.cfg")).content().contains(logins);
    }

    @Test
    void aWriteAfterThePlanIsNotLost() throws IOException {
        Rescue rescue = plan("");
        server.commit(4, 4);
        assertThatThrownBy(rescue::apply).hasMessageContaining("since the plan");
        assertThat(ScriptedServer.treeAt(home, "end").point().zxid()).isEqualTo(4);
    }
}
