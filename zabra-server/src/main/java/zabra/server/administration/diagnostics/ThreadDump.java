package zabra.server.administration.diagnostics;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;

/** The stacks of the platform threads. A stack has names of code, and no values. */
public final class ThreadDump {

    private static final int FRAMES_MAX = 64;

    private ThreadDump() {}

    public static String take() {
        StringBuilder text = new StringBuilder();
        // A search for held locks would walk the heap, and stop the server meanwhile.
        for (ThreadInfo thread :
                ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, FRAMES_MAX)) {
            text.append('"')
                    .append(thread.getThreadName())
                    .append("\" #")
                    .append(thread.getThreadId())
                    .append(' ')
                    .append(thread.getThreadState());
            if (thread.getLockName() != null) {
                text.append(" on ").append(thread.getLockName());
            }
            if (thread.getLockOwnerName() != null) {
                text.append(" owned by #").append(thread.getLockOwnerId());
            }
            for (StackTraceElement frame : thread.getStackTrace()) {
                text.append("\n\tat ").append(frame);
            }
            text.append("\n\n");
        }
        return text.toString();
    }
}
