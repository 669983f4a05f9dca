package zabra.cli.script;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jline.utils.Signals;
import zabra.cli.terminal.TerminalWriter;
import zabra.storage.Processes;

/** Handles the signals that would end the JVM, until {@link #close}. */
final class StopSignals implements AutoCloseable {
    static final int INT = 2;

    private static final Map<String, Integer> NUMBERS = Map.of("HUP", 1, "INT", INT, "TERM", 15);

    private final Map<String, Object> previous = new HashMap<>();

    /** {@code handler} gets the number of each signal. */
    StopSignals(IntConsumer handler) {
        NUMBERS.forEach((name, number) ->
                previous.put(name, Signals.register(name, () -> handler.accept(number))));
    }

    /** Whether Ctrl-C reaches this process, and so also its children. */
    static boolean isInForeground() {
        String stat = Processes.read(Processes.SELF, "stat");
        if (stat.isEmpty()) {
            return TerminalWriter.isTerminal(1);
        }
        // The fields after the name: state, parent, group, session, terminal, foreground group.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return fields[2].equals(fields[5]);
    }

    @Override
    public void close() {
        previous.forEach(Signals::unregister);
    }
}
