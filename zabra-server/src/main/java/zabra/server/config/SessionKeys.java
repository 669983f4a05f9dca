package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.LOWERS_PROTECTION;
import static zabra.server.config.Proof.CLIENTS;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.offBelowZero;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.trueOrFalse;
import static zabra.server.config.Values.whole;

import zabra.network.client.ConnectionOptions;
import zabra.server.config.ConfigKey.Applied;

/** The keys of sessions and connections. */
final class SessionKeys {
    static final KeyGroup KEYS = new KeyGroup("Sessions and connections");
    private static final ConnectionOptions DEFAULTS = ConnectionOptions.DEFAULT;

    static final Applied<Integer> SESSION_TIMEOUT_MIN =
            KEYS.plain("minSessionTimeout", atLeast(-1, "(ms)"), -1)
                    .live()
                    .provedBy(START)
                    .means("shortest session timeout, in ms; -1: two ticks");
    static final Applied<Integer> SESSION_TIMEOUT_MAX =
            KEYS.plain("maxSessionTimeout", atLeast(-1, "(ms)"), -1)
                    .live()
                    .provedBy(CLIENTS)
                    .means("longest session timeout, in ms; -1: twenty ticks");
    static final Applied<Integer> CONNECTIONS_PER_CLIENT =
            KEYS.plain(
                            "maxClientCnxns",
                            offBelowZero(Integer.MAX_VALUE, "", "connections are not limited"),
                            DEFAULTS.perClientMax())
                    .live()
                    .provedBy(CLIENTS)
                    .means("connections per client address; 0: no limit");
    static final Applied<Integer> CONNECTIONS =
            KEYS.prefixed("maxCnxns", atLeast(0, ""), DEFAULTS.totalMax())
                    .live()
                    .provedBy(CLIENTS)
                    .means("connections in total; 0: no limit");
    static final Applied<Integer> SESSIONLESS_TIMEOUT =
            KEYS.prefixed(
                            "nio.sessionlessCnxnTimeout",
                            atLeast(-1, "(ms)"),
                            DEFAULTS.sessionlessTimeoutMillis())
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.LOOSER)
                    .means("time until a connection without a session is closed, in ms");

    /** The maximum is above any core count, and below a process's thread limit. */
    static final Applied<Integer> EVENT_LOOPS =
            KEYS.prefixed("nio.numSelectorThreads", whole(0, 1024, ""), DEFAULTS.eventLoops())
                    .provedBy(START)
                    .means(
                            "threads that serve the clients' sockets and answer reads; 0: one less"
                                    + " than there are cores, but at most one for each 128 MiB of"
                                    + " heap, and at least one");

    static final Applied<Boolean> LOCAL_SESSIONS =
            KEYS.plain("localSessionsEnabled", trueOrFalse(), false)
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means(
                            "new sessions are known to their server only, and cost no transaction;"
                                    + " set the same on every server");
    static final Applied<Boolean> LOCAL_SESSIONS_UPGRADING =
            KEYS.plain("localSessionsUpgradingEnabled", trueOrFalse(), false)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "a local session becomes a global one when it creates an ephemeral;"
                                    + " false: the create is refused");
    static final Applied<Boolean> READ_ONLY_MODE =
            KEYS.raw("readonlymode.enabled", onlyTrue(), false)
                    .with(LOWERS_PROTECTION)
                    .provedBy(START)
                    .means(
                            "a server without a quorum lets clients read if they accept that, and"
                                    + " answers the word `isro`");

    private SessionKeys() {}

    static SessionConfig sessions(Settings settings) {
        int tick = settings.get(BasicKeys.TICK_TIME);
        int min = settings.get(SESSION_TIMEOUT_MIN);
        int max = settings.get(SESSION_TIMEOUT_MAX);
        SessionConfig byTick = SessionConfig.ofTick(tick);
        min = min == -1 ? byTick.timeoutMillisMin() : min;
        max = max == -1 ? byTick.timeoutMillisMax() : max;
        if (min > max) {
            ConfigKey given =
                    settings.has(SESSION_TIMEOUT_MIN) ? SESSION_TIMEOUT_MIN : SESSION_TIMEOUT_MAX;
            settings.problem(
                    settings.say(
                            given,
                            "minSessionTimeout must not be larger than maxSessionTimeout; they come"
                                    + " to "
                                    + min
                                    + " and "
                                    + max
                                    + " ms, where one that is not set is 2 and 20 ticks of "
                                    + tick
                                    + " ms"));
        }
        return new SessionConfig(tick, min, max);
    }

    static ConnectionOptions connections(Settings settings) {
        return new ConnectionOptions(
                settings.get(CONNECTIONS_PER_CLIENT),
                settings.get(CONNECTIONS),
                settings.get(SESSIONLESS_TIMEOUT),
                settings.get(EVENT_LOOPS),
                RequestKeys.throttle(settings));
    }
}
