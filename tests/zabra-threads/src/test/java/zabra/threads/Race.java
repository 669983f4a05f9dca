package zabra.threads;

import java.util.List;

/** What a few threads do at the same time. Each run gets a new one. */
public interface Race {
    /** Methods that count as one step. Threads are switched before a call, but not within it. */
    record Step(Class<?> type, List<String> methods) {
        public Step(Class<?> type, String... methods) {
            this(type, List.of(methods));
        }
    }

    /** The classes in which threads are switched, with their nested classes and superclasses. */
    List<Class<?>> classes();

    /** Fewer steps let the same number of runs reach more switches. */
    default List<Step> steps() {
        return List.of();
    }

    /** What each thread does. They record what they see, and leave the assertions to the check. */
    List<Runnable> threads();

    /** Runs when all threads have ended. */
    void check();

    /** A class that is not public. */
    static Class<?> load(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
