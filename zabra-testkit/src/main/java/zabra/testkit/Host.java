package zabra.testkit;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where the servers run. All ensembles of a JVM share one host, so that its code stays compiled.
 */
abstract class Host {
    static final int JAVA_MIN = 25;

    private static @Nullable Host inProcess;
    private static @Nullable ChildHost child;

    static synchronized Host get(boolean wantsChild) throws IOException {
        if (wantsChild || Runtime.version().feature() < JAVA_MIN) {
            if (child == null || !child.isAlive()) {
                child = new ChildHost(JavaSearch.find());
            }
            return child;
        }
        if (inProcess == null) {
            inProcess = new IsolatedHost();
        }
        return inProcess;
    }

    /** The jar of the test kit, or its directory of classes in Zabra's own build. */
    static Path location() {
        try {
            return Path.of(Host.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("cannot find the jar of the test kit", e);
        }
    }

    /** Executes a command of {@code ServerHost}. Thread-safe. */
    abstract String execute(String command);
}
