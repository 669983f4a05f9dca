package zabra.client.socket;

import java.util.Locale;

/** A daemon thread of a client. Its role says whether it may wait for a reply. */
public final class ClientThread extends Thread {
    /** What a thread does. */
    public enum Role {
        TIMER,
        READER,
        WRITER,
        REPLIES,
        EVENTS,
        TASK
    }

    private final Role role;

    ClientThread(Role role, Runnable task) {
        super(task, "zabra-client-" + role.name().toLowerCase(Locale.ROOT));
        this.role = role;
        setDaemon(true);
    }

    public static boolean isCurrent(Role role) {
        return currentThread() instanceof ClientThread thread && thread.role == role;
    }

    /** Runs code of the application. What it throws goes to the handler of uncaught exceptions. */
    public static void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            report(e);
        }
    }

    static void report(Throwable failure) {
        currentThread().getUncaughtExceptionHandler().uncaughtException(currentThread(), failure);
    }
}
