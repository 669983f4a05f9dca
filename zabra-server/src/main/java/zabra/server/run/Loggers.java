package zabra.server.run;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the classes in a wing their loggers. Users configure loggers by name, so a name leaves out
 * the wing: {@code zabra.server.serving.ports.ClientPorts} logs as {@code
 * zabra.server.ports.ClientPorts}.
 */
public final class Loggers {
    private static final String SERVER = "zabra.server.";

    private Loggers() {}

    public static Logger of(Class<?> type) {
        String name = type.getName();
        int endOfWing = type.getPackageName().indexOf('.', SERVER.length());
        return LoggerFactory.getLogger(
                endOfWing < 0 ? name : SERVER + name.substring(endOfWing + 1));
    }
}
