package zabra.server.selfcheck.forecast;

import java.util.function.Predicate;

/**
 * The host names that this JVM knows only from an earlier answer, because DNS fails now. The state
 * is static, because a JVM has only one resolver. Thread-safe.
 */
public final class DnsFailures {
    private static volatile Predicate<String> failing = _ -> false;

    private DnsFailures() {}

    /** A resolver that keeps answers calls this once. */
    public static void register(Predicate<String> isKept) {
        failing = isKept;
    }

    static boolean contains(String host) {
        return failing.test(host);
    }
}
