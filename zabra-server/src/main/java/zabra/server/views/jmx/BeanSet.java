package zabra.server.views.jmx;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Beans that are registered as a group. Not thread-safe. */
final class BeanSet {
    /**
     * A bean to register.
     *
     * @param subject the bean is kept while this stays equal
     * @param bean makes it
     */
    record Entry(Object subject, Supplier<Bean> bean) {}

    private final Map<ObjectName, Object> registered = new HashMap<>();

    /** Registers these and no others. Names that somebody else has taken are left out. */
    void replace(Map<ObjectName, Entry> wanted) throws JMException {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        for (Map.Entry<ObjectName, Object> known : List.copyOf(registered.entrySet())) {
            Entry still = wanted.get(known.getKey());
            if (still == null || !still.subject().equals(known.getValue())) {
                registered.remove(known.getKey());
                if (beans.isRegistered(known.getKey())) {
                    beans.unregisterMBean(known.getKey());
                }
            }
        }
        for (Map.Entry<ObjectName, Entry> next : wanted.entrySet()) {
            if (!beans.isRegistered(next.getKey())) {
                beans.registerMBean(next.getValue().bean().get(), next.getKey());
                registered.put(next.getKey(), next.getValue().subject());
            }
        }
    }
}
