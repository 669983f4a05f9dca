package zabra.cli.launcher;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import zabra.server.ClientUse;

/**
 * Returns the heap that only the start needed to the operating system, once. An idle server would
 * keep it for good, because it never collects garbage.
 *
 * <p>The collection stops the server for some tens of milliseconds of CPU time. With a small share
 * of a core that is seconds, and followers replace such a silent leader. So the collection waits
 * until no client needs the server.
 */
final class StartGarbage {
    /** An election and the rehearsal of a failover are usually over by then. */
    private static final int DELAY_SECONDS = 7;

    private static final int QUIET_SECONDS = 1;

    /** With more heap in use, a full collection could pause the server noticeably. */
    private static final long USED_BYTES_MAX = 64 << 20;

    /** The server is short of CPU if this much computing takes over three times as long. */
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    /** What {@link #awaitMoment} asks about the running server. */
    interface Server {
        /** Waits, and returns false if the server has ended. */
        boolean runsAfter(int seconds);

        long usedBytes();

        long collections();

        /** See {@link ClientUse#activity}. */
        long activity();

        boolean hasSessions();

        boolean isShortOfCpu();
    }

    private StartGarbage() {}

    /** Blocks until the collection is done or has become useless, or until the server has ended. */
    static void releaseLater(CompletableFuture<?> end, ClientUse clients) {
        if (awaitMoment(new ThisProcess(end, clients))) {
            System.gc();
        }
    }

    /** Returns true at a good moment for the collection, and false if none will come. */
    static boolean awaitMoment(Server server) {
        long collections = server.collections();
        boolean shortOfCpu = false;
        server.runsAfter(DELAY_SECONDS - QUIET_SECONDS);
        while (true) {
            long activity = server.activity();
            // A busy server collects often, and needs the heap that it has.
            if (!server.runsAfter(QUIET_SECONDS)
                    || server.usedBytes() > USED_BYTES_MAX
                    || server.collections() - collections > 1) {
                return false;
            }
            if (server.activity() == activity) {
                // After a long pause, even a client that only pings may lose its connection.
                boolean hasSessions = server.hasSessions();
                shortOfCpu = shortOfCpu || (hasSessions && server.isShortOfCpu());
                if (!hasSessions || !shortOfCpu) {
                    return true;
                }
            }
        }
    }

    private record ThisProcess(CompletableFuture<?> end, ClientUse clients) implements Server {
        @Override
        public boolean runsAfter(int seconds) {
            end.copy().completeOnTimeout(null, seconds, TimeUnit.SECONDS).join();
            return !end.isDone();
        }

        @Override
        public long usedBytes() {
            return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        }

        @Override
        public long collections() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                    .sum();
        }

        @Override
        public long activity() {
            return clients.activity();
        }

        @Override
        public boolean hasSessions() {
            return clients.hasSessions();
        }

        /** Times a short computation, which both a CPU quota and a busy machine slow down. */
        @Override
        public boolean isShortOfCpu() {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long cpuEnd = threads.getCurrentThreadCpuTime() + PROBE_NANOS;
            long begin = System.nanoTime();
            while (true) {
                boolean done = threads.getCurrentThreadCpuTime() >= cpuEnd;
                boolean late = System.nanoTime() - begin > 3 * PROBE_NANOS;
                if (done || late) {
                    return late;
                }
            }
        }
    }
}
