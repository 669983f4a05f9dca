package zabra.cli.launcher;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.util.CachingDateFormatter;

/**
 * Formats log lines like ZooKeeper. The patterns of log shippers need a line number. It is always
 * 1, because the real one would need a stack walk for each statement.
 *
 * <p>The same as logback's pattern {@code %d{ISO8601} [myid:ID] - %-5p [%t:%c{0}@1] - %m%n}.
 * Logback would load seventy classes to understand that.
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
    private static final int LEVEL_WIDTH = 5;

    private final CachingDateFormatter time = new CachingDateFormatter("yyyy-MM-dd HH:mm:ss,SSS");
    private final String server;

    /**
     * @param id the server id; empty if standalone
     */
    LogLayout(String id) {
        server = " [myid:" + id + "] - ";
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String level = event.getLevel().toString();
        String logger = event.getLoggerName();
        StringBuilder line =
                new StringBuilder(128)
                        .append(time.format(event.getTimeStamp()))
                        .append(server)
                        .append(level)
                        .repeat(' ', Math.max(0, LEVEL_WIDTH - level.length()))
                        .append(" [")
                        .append(event.getThreadName())
                        .append(':')
                        .append(logger, logger.lastIndexOf('.') + 1, logger.length())
                        .append("@1] - ")
                        .append(event.getFormattedMessage())
                        .append(System.lineSeparator());
        if (event.getThrowableProxy() != null) {
            line.append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        return line.toString();
    }
}
