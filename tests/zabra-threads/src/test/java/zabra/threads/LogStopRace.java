package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import zabra.peer.durable.LogWriter;
import zabra.server.run.Fatal;
import zabra.server.run.JournalThread;

/** The real log thread is stopped just after a flush. It writes that transaction first. */
final class LogStopRace implements Race {
    private final Fatal fatal = new Fatal();
    private final JournalThread journal = MemoryLog.thread(fatal);
    private final Thread thread = threadOf(journal);
    private long durable;

    private void flushAndStop() {
        journal.start(zxid -> durable = zxid, (_, _) -> {});
        MemoryLog.flush(journal.writer(), 1);
        // Lincheck cannot switch threads in the timed wait of stop(), so an interrupt ends that.
        Thread.currentThread().interrupt();
        try {
            journal.stop();
        } catch (InterruptedException expected) {
            // The wait follows.
        }
        Thread.interrupted();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Thread threadOf(JournalThread journal) {
        try {
            Field field = JournalThread.class.getDeclaredField("thread");
            field.setAccessible(true);
            return (Thread) field.get(journal);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JournalThread has changed", e);
        }
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(JournalThread.class, Thread.class, LockSupport.class);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(LogWriter.class, "flush", "work"), new Step(JournalThread.class, "hurry"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(this::flushAndStop);
    }

    @Override
    public void check() {
        assertThat(fatal.isEnding()).isFalse();
        assertThat(durable).as("the last durable zxid").isOne();
    }
}
