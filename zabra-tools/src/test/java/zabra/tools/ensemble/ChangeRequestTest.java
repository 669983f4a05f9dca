package zabra.tools.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.tools.ensemble.ChangeRequest.Action;

/** What people type. */
class ChangeRequestTest {
    private static void refuse(String why, Action action, String... words) {
        assertThatThrownBy(() -> ChangeRequest.parse(action, List.of(words)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @Test
    void aServerIsWrittenWithOrWithoutItsFirstWord() {
        ChangeRequest request = ChangeRequest.parse(Action.ADD, List.of("4=zk4:2888:3888;2181"));
        assertThat(ChangeRequest.parse(Action.ADD, List.of("server.4=zk4:2888:3888;2181")))
                .isEqualTo(request);
        assertThat(request.newcomer().orElseThrow().sid()).isEqualTo(4);
        assertThat(ChangeRequest.parse(Action.REMOVE, List.of("server.4")).server()).isEqualTo(4);
    }

    /** Without quotes the shell would run the rest of the line, with --dry-run, as a command. */
    @Test
    void aLineThatTheShellHasCutIsRefused() {
        refuse("'4=zk4:2888:3888;2181'", Action.ADD, "4=zk4:2888:3888");
    }

    @Test
    void theRoleIsOnlyGivenWhereItIsSaid() {
        assertThat(ChangeRequest.parse(Action.ADD, List.of("4=zk4:2888:3888;2181")).roleGiven())
                .isFalse();
        assertThat(
                        ChangeRequest.parse(Action.ADD, List.of("4=zk4:2888:3888:observer;2181"))
                                .roleGiven())
                .isTrue();
        assertThat(
                        ChangeRequest.parse(Action.ADD, List.of("4=observer:2888:3888;2181"))
                                .roleGiven())
                .isFalse();
    }

    @Test
    void wrongWordsAreAnsweredWithTheRightOnes() {
        refuse("Expected: zabra ensemble remove N", Action.REMOVE);
        refuse("Expected: zabra ensemble remove N", Action.REMOVE, "1", "2");
        refuse("'zk4' is not the number of a server", Action.REMOVE, "zk4");
        refuse("'4' is no N=HOST:…", Action.ADD, "4");
        refuse("quorum and election port of zk4 are both 1", Action.ADD, "4=zk4:1:1;2181");
        refuse("needs a number of its own, not 2", Action.REPLACE, "2", "2=zk4:2888:3888;2181");
    }
}
