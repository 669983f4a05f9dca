package zabra.simulator.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which states a server may have. */
class ChecksTest {
    private final Checks checks = new Checks(null, List.of(), false);

    @Test
    void aStateMayHoldWhatItsSenderTruncatedMeanwhile() {
        checks.appending("s1", 1, new byte[1]);
        checks.appending("s1", 2, new byte[1]);
        checks.truncated("s1", 1, false);
        assertThatCode(() -> checks.installed("s2", 2, false)).doesNotThrowAnyException();
    }

    @Test
    void aStateHoldsNothingThatNobodyLogged() {
        checks.appending("s1", 1, new byte[1]);
        assertThatThrownBy(() -> checks.installed("s2", 2, false)).isInstanceOf(Violation.class);
    }
}
