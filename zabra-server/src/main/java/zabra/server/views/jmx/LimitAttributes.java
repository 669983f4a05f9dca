package zabra.server.views.jmx;

import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.AdmissionLimits;
import zabra.server.run.Loggers;
import zabra.server.telemetry.status.RuntimeLimits;
import zabra.server.telemetry.status.ServerStatus;

/** Limits that can be set by JMX while the server runs. */
final class LimitAttributes {
    private static final Logger LOG = Loggers.of(LimitAttributes.class);

    private final Bean bean;
    private final ServerStatus status;

    private LimitAttributes(Bean bean, ServerStatus status) {
        this.bean = bean;
        this.status = status;
    }

    static void addTo(Bean bean, ServerStatus status) {
        LimitAttributes limits = new LimitAttributes(bean, status);
        limits.clients();
        limits.requests();
    }

    /** Adds the limits that an ensemble member has in every role. */
    static void clientsTo(Bean bean, ServerStatus status) {
        new LimitAttributes(bean, status).clients();
    }

    private void clients() {
        whole(
                "MaxClientCnxnsPerHost",
                "maxClientCnxns",
                RuntimeLimits::connectionsPerClientMax,
                (now, value) ->
                        new RuntimeLimits(atLeast(0, value), now.admission(), now.throttle()));
        admission(
                "MinSessionTimeout",
                "minSessionTimeout",
                AdmissionLimits::minSessionTimeoutMillis,
                (now, value) -> now.withSessionTimeouts(value, now.maxSessionTimeoutMillis()));
        admission(
                "MaxSessionTimeout",
                "maxSessionTimeout",
                AdmissionLimits::maxSessionTimeoutMillis,
                (now, value) -> now.withSessionTimeouts(now.minSessionTimeoutMillis(), value));
    }

    private void requests() {
        admission(
                "LargeRequestMaxBytes",
                "largeRequestMaxBytes",
                now -> (int) now.largeRequestMaxBytes(),
                (now, value) -> now.withLargeRequestMaxBytes(atLeast(1, value)));
        throttle("ConnectionMaxTokens", 0, Part.TOKENS);
        throttle("ConnectionTokenFillTime", 1, Part.FILL_TIME);
        throttle("ConnectionTokenFillCount", 1, Part.FILL_COUNT);
        throttle("ConnectionFreezeTime", -1, Part.FREEZE_TIME);
        share("ConnectionDropIncrease", Part.DROP_INCREASE);
        share("ConnectionDropDecrease", Part.DROP_DECREASE);
        share("ConnectionDecreaseRatio", Part.DECREASE_RATIO);
    }

    private static int atLeast(int least, int value) {
        if (value < least) {
            throw new IllegalArgumentException("it must be at least " + least);
        }
        return value;
    }

    private void whole(
            String name,
            String key,
            Function<RuntimeLimits, Integer> read,
            BiFunction<RuntimeLimits, Integer, RuntimeLimits> with) {
        bean.settable(
                name,
                () -> read.apply(status.limits()),
                value -> change(name, key, value, now -> with.apply(now, value)));
    }

    private void admission(
            String name,
            String key,
            Function<AdmissionLimits, Integer> read,
            BiFunction<AdmissionLimits, Integer, AdmissionLimits> with) {
        whole(
                name,
                key,
                now -> read.apply(now.admission()),
                (now, value) -> now.with(with.apply(now.admission(), value)));
    }

    private void throttle(String name, int least, Part part) {
        whole(
                name,
                part.key(),
                now -> (int) part.of(now.throttle()),
                (now, value) -> now.with(part.with(now.throttle(), atLeast(least, value))));
    }

    private void share(String name, Part part) {
        bean.settableDecimal(
                name,
                () -> part.of(status.limits().throttle()),
                value -> {
                    if (!(value >= 0 && value <= 1)) {
                        throw new IllegalArgumentException("it must be from 0 to 1");
                    }
                    change(
                            name,
                            part.key(),
                            value,
                            now -> now.with(part.with(now.throttle(), value)));
                });
    }

    private void change(
            String name, String key, Number value, UnaryOperator<RuntimeLimits> change) {
        status.change(key, value, change);
        LOG.info("{} is {} now, set by JMX; a reload or a restart forgets that", name, value);
    }

    /** One setting of the throttle. */
    private enum Part {
        TOKENS,
        FILL_TIME,
        FILL_COUNT,
        FREEZE_TIME,
        DROP_INCREASE,
        DROP_DECREASE,
        DECREASE_RATIO;

        String key() {
            return "connection_throttle_" + name().toLowerCase(Locale.ROOT);
        }

        double of(ConnectionThrottle.Options options) {
            return switch (this) {
                case TOKENS -> options.tokens();
                case FILL_TIME -> options.fillMillis();
                case FILL_COUNT -> options.fillCount();
                case FREEZE_TIME -> options.freezeMillis();
                case DROP_INCREASE -> options.dropIncrease();
                case DROP_DECREASE -> options.dropDecrease();
                case DECREASE_RATIO -> options.decreaseRatio();
            };
        }

        ConnectionThrottle.Options with(ConnectionThrottle.Options options, double value) {
            return new ConnectionThrottle.Options(
                    this == TOKENS ? (int) value : options.tokens(),
                    this == FILL_TIME ? (long) value : options.fillMillis(),
                    this == FILL_COUNT ? (int) value : options.fillCount(),
                    this == FREEZE_TIME ? (long) value : options.freezeMillis(),
                    this == DROP_INCREASE ? value : options.dropIncrease(),
                    this == DROP_DECREASE ? value : options.dropDecrease(),
                    this == DECREASE_RATIO ? value : options.decreaseRatio(),
                    options.weighted(),
                    options.globalWeight(),
                    options.renewWeight());
        }
    }
}
