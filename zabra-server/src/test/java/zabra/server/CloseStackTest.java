package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CloseStackTest {
    private final CloseStack parts = new CloseStack();
    private final List<String> closed = new ArrayList<>();

    @Test
    void closesEveryPartOnceInReverseOrderAlsoAfterAFailure() {
        parts.push(() -> closed.add("first"));
        parts.push(() -> {
            throw new IOException("broken");
        });
        parts.push(() -> closed.add("last"));
        assertThatThrownBy(parts::close).hasRootCauseMessage("broken");
        parts.close();
        assertThat(closed).containsExactly("last", "first");
    }

    @Test
    void anInterruptedCallerClosesEverythingAndStaysInterrupted() {
        parts.push(() -> closed.add("interrupted: " + Thread.currentThread().isInterrupted()));
        Thread.currentThread().interrupt();
        parts.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(closed).containsExactly("interrupted: false");
    }
}
