package zabra.server.config;

/**
 * The tick time and the bounds of session timeouts.
 *
 * @param tickMillis {@code tickTime}, at least 1
 * @param timeoutMillisMin {@code minSessionTimeout}; two ticks unless set
 * @param timeoutMillisMax {@code maxSessionTimeout}; twenty ticks unless set
 */
public record SessionConfig(int tickMillis, int timeoutMillisMin, int timeoutMillisMax) {
    public static final SessionConfig DEFAULT = ofTick(BasicKeys.TICK_TIME.fallback());

    /** The bounds that follow from the tick alone. */
    public static SessionConfig ofTick(int tickMillis) {
        return new SessionConfig(tickMillis, tickMillis * 2, tickMillis * 20);
    }
}
