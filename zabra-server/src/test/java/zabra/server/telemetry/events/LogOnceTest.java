package zabra.server.telemetry.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LogOnceTest {
    private final LogOnce parents = new LogOnce(2);

    @Test
    void eachNameIsNewOnceAndNoneWhenThereAreTooMany() {
        assertThat(parents.isFirst("/a")).isTrue();
        assertThat(parents.isFirst("/a")).isFalse();
        assertThat(parents.isFirst("/b")).isTrue();
        assertThat(parents.isFirst("/a")).isFalse();
        assertThat(parents.isFirst("/c")).isFalse();
    }
}
