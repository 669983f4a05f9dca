package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types the loop of {@code docs/operations.md}, with stand-ins for the machines. */
final class RestartLoopTest {
    /** Each machine prints its steps. The step that matches the pattern FAILS has the code 1. */
    private static final String MACHINES =
            """
            ssh() { HOST=$1 bash -c "$2"; }
            sudo() { [[ $* != *restart* ]] || echo -n "$HOST restarts. "; [[ ! "$HOST $*" =~ $FAILS ]]; }
            export -f sudo
            """;

    @ParameterizedTest
    @CsvSource({
        "nothing, zk1 restarts. zk2 restarts. zk3 restarts.",
        "zk1.*--wait, zk1 restarts. Stopped at zk1",
        "zk2.*restart, zk1 restarts. zk2 restarts. Stopped at zk2",
        "zk2.*check, zk1 restarts. Stopped at zk2"
    })
    void stopsAtTheFirstFailure(String fails, String expected, @TempDir Path home)
            throws Exception {
        String typed =
                "export FAILS='"
                        + fails
                        + "'\n"
                        + MACHINES
                        + Shell.commands("operations.md").get("restart");
        assertThat(new Shell(home, Map.of()).type(home, typed).strip()).isEqualTo(expected);
    }
}
