package zabra.tools.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.storage.TxnLogReader;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.ScriptedServer;

final class RescueTest {
    @TempDir Path home;
    private ScriptedServer server;

    @BeforeEach
    void write() throws IOException {
        server = new ScriptedServer(home, 0);
        server.commit(1, 3);
    }

    private Rescue plan(String settings) throws IOException {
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
        return new Rescue(file, Moment.END, new Replay(false, _ -> {}, _ -> {}));
    }

    @Test
    void keepsQuorumLoginsAndNeedsNoJaasFile() throws IOException {
        String logins = "quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\n";
        assertThat(plan(logins).apply()).isDirectory();
        assertThat(home.resolve("zoo.cfg")).content().contains(logins);
    }

    /** Damages the payload of a transaction. */
    private void damage(String log, long zxid) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(server.files().logDisk(), log)) {
            do {
                assertThat(reader.next()).isTrue();
            } while (reader.zxid() < zxid);
            ScriptedServer.damage(server.file(log), (int) reader.recordPosition() + 20);
        }
    }

    @Test
    void keepsWhatLiesBeforeTheDamageAndSaysWhatIsLost() throws IOException {
        server.commit(4, 7);
        server.commit(8, 9);
        damage("log.4", 5);

        Rescue rescue = plan("");

        assertThat(String.join("\n", rescue.plan()))
                .contains("The server's log is damaged: ", "log.4", "that it keeps is 0x4 (")
                .contains("are lost: at least 4, up to 0x9 (");
        assertThat(rescue.apply().resolve("version-2/log.8")).exists();
        assertThat(ScriptedServer.treeAt(home.resolve("zoo.cfg"), "end").tree().digest())
                .isEqualTo(ScriptedServer.treeAt(home.resolve("saved-1"), "0x4").tree().digest());
    }

    @Test
    void keepsTheSnapshotIfTheNextTransactionIsDamaged() throws IOException {
        server.snapshot();
        server.commit(4, 6);
        Files.delete(server.file("log.1"));
        damage("log.4", 4);

        assertThat(plan("").tree().past().point().zxid()).isEqualTo(3);
    }

    @Test
    void usesAnOlderSnapshotIfTheNewestIsDamagedToo() throws IOException {
        server.snapshot();
        server.commit(4, 6);
        ScriptedServer.damage(server.file("snapshot.3"), 60);
        damage("log.4", 6);
        assertThat(plan("").tree().past().point().zxid()).isEqualTo(5);

        damage("log.1", 3);
        assertThat(plan("").tree().past().point().zxid()).isEqualTo(2);
    }

    @Test
    void damageThatASnapshotCoversLosesNothing() throws IOException {
        server.snapshot();
        server.commit(4, 6);
        damage("log.1", 2);

        Rescue rescue = plan("");

        assertThat(rescue.damage()).isEmpty();
        assertThat(rescue.tree().past().point().zxid()).isEqualTo(6);
    }

    @Test
    void namesTheCommandsThatAddTheOthersAgain() throws IOException {
        String others = "server.2=127.0.0.1:4:5:observer;6\nserver.3=127.0.0.1:7:8;9\n";
        String file = " " + home.resolve("zoo.cfg");
        assertThat(plan(others).addCommands())
                .containsExactly(
                        "zabra ensemble add '3=127.0.0.1:7:8:participant;0.0.0.0:9'" + file,
                        "zabra ensemble add '2=127.0.0.1:4:5:observer;0.0.0.0:6'" + file);
    }

    @Test
    void withQuorumLoginsEachServerIsAddedAsAnObserverFirst() throws IOException {
        String others = "server.2=127.0.0.1:4:5;6\nserver.3=127.0.0.1:7:8:observer;9\n";
        assertThat(plan(others + "quorum.auth.enableSasl=true\n").addCommands())
                .hasSize(2)
                .allMatch(line -> line.endsWith(" --observer-first"));
    }

    @Test
    void aLineWithoutAClientPortGetsThatOfTheSurvivor() throws IOException {
        String line = plan("server.2=127.0.0.2:1:2\n").addCommands().getFirst();
        assertThat(line).contains("'2=127.0.0.2:1:2:participant;0.0.0.0:3'");
    }

    @Test
    void aWriteAfterThePlanIsNotLost() throws IOException {
        Rescue rescue = plan("");
        server.commit(4, 4);
        assertThatThrownBy(rescue::apply).hasMessageContaining("since the plan");
        assertThat(ScriptedServer.treeAt(home, "end").point().zxid()).isEqualTo(4);
    }
}
