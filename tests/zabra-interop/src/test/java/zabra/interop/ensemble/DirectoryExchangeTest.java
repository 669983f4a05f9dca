package zabra.interop.ensemble;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.interop.server.ServerKind;

/**
 * The directory of an ensemble's leader goes to the other product and back, in whatever state that
 * server left it, while the others work.
 */
final class DirectoryExchangeTest {
    @TempDir Path directory;

    /** How a leader ends, whose directory the other product then opens. */
    enum Ending {
        CLEAN_STOP,
        /** Amid writes that it leads: what it logged last may never be committed. */
        KILL,
        /** Cut off: it logs writes that the others never see, and that must be taken back. */
        UNCOMMITTED_WRITES
    }

    @ParameterizedTest
    @Tag("soak")
    @EnumSource(ServerKind.class)
    void theOtherProductGoesOnWithTheLeadersDirectory(ServerKind kind) throws Exception {
        ServerKind other = kind == ServerKind.ZABRA ? ServerKind.REFERENCE : ServerKind.ZABRA;
        try (Drill drill = new Drill(directory, Ensemble.all(kind, 3), Pace.BUSY)) {
            Ensemble ensemble = drill.ensemble();
            for (Ending ending : Ending.values()) {
                Member leader = ensemble.leader();
                end(leader, ending, drill);
                pass(leader, other, drill, ending + " of the leader");
                leader.stop();
                pass(leader, kind, drill, "its way back after " + ending);
            }
            drill.check();
        }
    }

    private static void end(Member leader, Ending ending, Drill drill) {
        switch (ending) {
            case CLEAN_STOP -> leader.stop();
            case KILL -> leader.kill();
            case UNCOMMITTED_WRITES -> {
                Fault cut = Fault.of(Fault.Kind.CUT_OFF, leader);
                cut.strike(drill.ensemble());
                // The others have another leader and go on, so there is something to be taken back.
                drill.awaitWork(cut.bystanders(drill.ensemble()), "the time without " + leader);
                leader.kill();
                cut.heal(drill.ensemble());
            }
        }
    }

    private static void pass(Member member, ServerKind next, Drill drill, String after) {
        member.become(next);
        drill.ensemble().start(member);
        drill.awaitWhole("the time after " + after);
        drill.say(member + " goes on after " + after);
    }
}
