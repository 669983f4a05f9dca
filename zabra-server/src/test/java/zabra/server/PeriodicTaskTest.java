package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import zabra.network.timer.PeriodicTask;

final class PeriodicTaskTest {
    @Test
    void runsAgainAfterAFailureAndLogsItOnce() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(PeriodicTask.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        CountDownLatch runs = new CountDownLatch(3);
        try (PeriodicTask task = new PeriodicTask("test")) {
            task.start(
                    Duration.ofNanos(1),
                    () -> {
                        runs.countDown();
                        throw new IllegalStateException("planted");
                    });
            assertThat(runs.await(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("The periodic task test failed, and will run again");
    }
}
