package zabra.tools.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ProcessEndTest {
    @Test
    void theWaitForARunningProcessEndsAtItsLimit() {
        assertThat(ProcessEnd.await(ProcessHandle.current(), Duration.ZERO)).isFalse();
    }
}
