package zabra.network.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

final class ClientHandlerTest {
    @Test
    void aFailureOfEpollIsNoInternalError() {
        assumeTrue(Epoll.isAvailable(), "needs epoll");
        IOException failure = Errors.newIOException("epoll_ctl", Errors.ERRNO_ENOENT_NEGATIVE);

        assertThat(ClientHandler.isSocketFailure(new UncheckedIOException(failure))).isTrue();
    }

    @Test
    void anotherUncheckedFailureIsAnInternalError() {
        assertThat(ClientHandler.isSocketFailure(new UncheckedIOException(new IOException("disk"))))
                .isFalse();
    }
}
