package zabra.cli.launcher;

import java.security.Security;

/**
 * The JVM's cache of host names. By default it keeps an address for 30 seconds, and a failure for
 * 10. A server that returns with a new address would not be found during this time.
 */
public final class DnsCache {
    private DnsCache() {}

    /**
     * Switches the cache off. Must be called before the first look-up, because the JVM reads this
     * setting once.
     */
    public static void off() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        Security.setProperty("networkaddress.cache.stale.ttl", "0");
    }
}
