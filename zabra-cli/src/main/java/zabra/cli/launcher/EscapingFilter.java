package zabra.cli.launcher;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Arrays;
import java.util.function.Supplier;
import zabra.protocol.Printable;
import zabra.server.telemetry.audit.AuditLog;

/**
 * Escapes control characters in every message and exception before an appender gets them. So no log
 * statement has to know which of its values come from a client, and the rule also holds with an
 * operator's {@code logback.xml}. Any thread.
 */
final class EscapingFilter extends PermanentFilter {
    @Override
    FilterReply filter(Logger logger, Supplier<LoggingEvent> logged) {
        // The audit log escapes each field, and needs the tabs between them.
        if (logger.getName().equals(AuditLog.LOGGER)) {
            return FilterReply.NEUTRAL;
        }
        LoggingEvent event = logged.get();
        String message = String.valueOf(event.getFormattedMessage());
        if (isSafe(message) && isSafe(event.getThrowableProxy())) {
            return FilterReply.NEUTRAL;
        }
        logger.callAppenders(
                new LoggingEvent(
                        Logger.FQCN,
                        logger,
                        event.getLevel(),
                        Printable.line(message),
                        escaped(event.getThrowableProxy()),
                        null));
        return FilterReply.DENY;
    }

    private static boolean isSafe(String text) {
        return text == null || Printable.line(text).equals(text);
    }

    private static boolean isSafe(IThrowableProxy thrown) {
        return thrown == null
                || (isSafe(thrown.getMessage())
                        && isSafe(thrown.getCause())
                        && Arrays.stream(thrown.getSuppressed()).allMatch(EscapingFilter::isSafe));
    }

    private static Throwable escaped(IThrowableProxy thrown) {
        if (thrown == null) {
            return null;
        }
        Throwable copy =
                new Throwable(
                        Printable.line(thrown.getClassName() + ": " + thrown.getMessage()),
                        escaped(thrown.getCause()));
        copy.setStackTrace(
                Arrays.stream(thrown.getStackTraceElementProxyArray())
                        .map(StackTraceElementProxy::getStackTraceElement)
                        .toArray(StackTraceElement[]::new));
        for (IThrowableProxy suppressed : thrown.getSuppressed()) {
            copy.addSuppressed(escaped(suppressed));
        }
        return copy;
    }
}
