package zabra.cli.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.Marker;
import org.slf4j.spi.MDCAdapter;

/** Sets {@code %X{myid}} in each thread that logs, because ZooKeeper's log patterns use it. */
final class MyidFilter extends PermanentFilter {
    private static final String KEY = "myid";

    private final String myid;

    MyidFilter(String myid) {
        this.myid = myid;
    }

    @Override
    public FilterReply decide(
            Marker marker,
            Logger logger,
            Level level,
            String format,
            Object[] values,
            Throwable thrown) {
        MDCAdapter fields = logger.getLoggerContext().getMDCAdapter();
        if (level.isGreaterOrEqual(logger.getEffectiveLevel()) && fields.get(KEY) == null) {
            fields.put(KEY, myid);
        }
        return FilterReply.NEUTRAL;
    }
}
