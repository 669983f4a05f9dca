package zabra.network.timer;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Schedules tasks that end with their channel. A task that outlived its channel would keep the
 * closed connection in the heap, where no limit on connections counts it.
 */
public final class ChannelTimer {
    private ChannelTimer() {}

    /** Runs the task on the channel's event loop after the delay, unless the channel is closed. */
    public static void schedule(Channel channel, Duration delay, Runnable task) {
        Future<?> scheduled =
                channel.eventLoop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(_ -> scheduled.cancel(false));
    }
}
