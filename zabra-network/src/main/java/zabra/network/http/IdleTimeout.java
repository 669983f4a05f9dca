package zabra.network.http;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import zabra.network.timer.ChannelTimer;

/** Closes a connection that makes no progress. */
final class IdleTimeout {
    private final Channel channel;
    private final long nanos;
    private volatile long until;

    /**
     * Starts the timeout.
     *
     * @param channel its event loop runs the timer
     */
    IdleTimeout(Channel channel, int millis) {
        this.channel = channel;
        this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        extend();
        look();
    }

    /** Restarts the timeout. Any thread. */
    void extend() {
        until = System.nanoTime() + nanos;
    }

    private void look() {
        long left = until - System.nanoTime();
        if (left <= 0) {
            channel.close();
        } else if (channel.isOpen()) {
            ChannelTimer.schedule(channel, Duration.ofNanos(left), this::look);
        }
    }
}
