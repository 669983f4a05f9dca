package zabra.testkit.host;

import java.time.Instant;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Keeps the servers' last log lines. A usual backend would read the application's logging
 * properties.
 */
public final class MemoryLog implements SLF4JServiceProvider {
    private static final int LINES_MAX = 1_000;
    private static final ArrayDeque<String> LINES = new ArrayDeque<>();

    static synchronized String text() {
        return String.join("\n", LINES);
    }

    private static synchronized void add(String line) {
        if (LINES.size() == LINES_MAX) {
            LINES.remove();
        }
        LINES.add(line);
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> new Appender();
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}

    private static final class Appender extends LegacyAbstractLogger {
        @Override
        public String getName() {
            return "zabra";
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return true;
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return Appender.class.getName();
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            add(
                    Instant.now()
                            + " "
                            + level
                            + " "
                            + MessageFormatter.basicArrayFormat(pattern, arguments)
                            + (cause == null ? "" : ": " + cause));
        }
    }
}
