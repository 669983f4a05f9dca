package zabra.cli.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;

/** A filter that stays installed when logback reads its configuration again. */
abstract class PermanentFilter extends TurboFilter implements LoggerContextListener {
    final void install(LoggerContext context) {
        setContext(context);
        context.addListener(this);
        onReset(context);
    }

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
