package zabra.cli.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.Supplier;
import org.slf4j.Marker;

/** A filter that stays installed when logback reads its configuration again. */
abstract class PermanentFilter extends TurboFilter implements LoggerContextListener {
    final void install(LoggerContext context) {
        setContext(context);
        context.addListener(this);
        onReset(context);
    }

    @Override
    public final FilterReply decide(
            Marker marker,
            Logger logger,
            Level level,
            String format,
            Object[] values,
            Throwable thrown) {
        boolean logged =
                (format != null || thrown != null)
                        && level.isGreaterOrEqual(logger.getEffectiveLevel());
        return logged
                ? filter(
                        logger,
                        () -> new LoggingEvent(Logger.FQCN, logger, level, format, thrown, values))
                : FilterReply.NEUTRAL;
    }

    /** Gets each message whose level is enabled, on the thread that logs it. */
    abstract FilterReply filter(Logger logger, Supplier<LoggingEvent> logged);

    /** Logback removes all filters when it reads a changed {@code logback.xml}. */
    @Override
    public void onReset(LoggerContext context) {
        start();
        context.addTurboFilter(this);
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    @Override
    public void onStart(LoggerContext context) {}

    @Override
    public void onStop(LoggerContext context) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}
}
