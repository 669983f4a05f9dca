package zabra.cli.launcher;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.Supplier;
import org.slf4j.spi.MDCAdapter;

/** Sets {@code %X{myid}} in each thread that logs, because ZooKeeper's log patterns use it. */
final class MyidFilter extends PermanentFilter {
    private static final String KEY = "myid";

    private final String myid;

    MyidFilter(String myid) {
        this.myid = myid;
    }

    @Override
    FilterReply filter(Logger logger, Supplier<LoggingEvent> logged) {
        MDCAdapter fields = logger.getLoggerContext().getMDCAdapter();
        if (fields.get(KEY) == null) {
            fields.put(KEY, myid);
        }
        return FilterReply.NEUTRAL;
    }
}
