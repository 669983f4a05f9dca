package zabra.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** Declares and reads the keys for SASL authentication between servers. */
final class QuorumSaslKeys {
    private static final List<Applied<?>> ALL = new ArrayList<>();

    private QuorumSaslKeys() {}

    static final Applied<Boolean> ENABLED =
            key("quorum.auth.enableSasl", Values.trueOrFalse(), false);
    static final Applied<Boolean> PROVES =
            key("quorum.auth.learnerRequireSasl", Values.trueOrFalse(), false);
    static final Applied<Boolean> DEMANDS =
            key("quorum.auth.serverRequireSasl", Values.trueOrFalse(), false);
    static final Applied<String> LEARNER_SECTION =
            key("quorum.auth.learner.saslLoginContext", Values.text(), "QuorumLearner");
    static final Applied<String> SERVER_SECTION =
            key("quorum.auth.server.saslLoginContext", Values.text(), "QuorumServer");
    static final Applied<String> SERVICE_PRINCIPAL =
            key("quorum.auth.kerberos.servicePrincipal", Values.text(), "zkquorum/localhost");
    static final Applied<Boolean> CANONICAL_NAMES =
            new Applied<>(
                    Names.prefixed("kerberos.canonicalizeHostNames"),
                    Values.onlyTrue(),
                    false,
                    false);

    static {
        ALL.add(CANONICAL_NAMES);
    }

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

    /** The SASL options for servers; empty if SASL is off. */
    static Optional<QuorumSaslOptions> options(Settings settings) {
        boolean enabled = settings.get(ENABLED);
        boolean proves = settings.get(PROVES);
        boolean demands = settings.get(DEMANDS);
        if (!enabled && (proves || demands)) {
            forbid(settings, ENABLED, proves ? PROVES : DEMANDS);
        } else if (demands && !proves) {
            // The others demand it, too, or will soon.
            forbid(settings, PROVES, DEMANDS);
        }
        Path file = settings.get(SaslKeys.JAAS_FILE);
        if (enabled && file == null) {
            settings.problem(
                    settings.say(
                            ENABLED,
                            "no JAAS file is configured; start with"
                                    + " -Djava.security.auth.login.config=FILE"));
        }
        return enabled && file != null
                ? Optional.of(
                        new QuorumSaslOptions(
                                file,
                                settings.get(SERVER_SECTION),
                                settings.get(LEARNER_SECTION),
                                settings.get(SERVICE_PRINCIPAL),
                                settings.get(CANONICAL_NAMES),
                                proves,
                                demands,
                                !settings.get(TlsKeys.FIPS_MODE)))
                : Optional.empty();
    }

    private static void forbid(Settings settings, Applied<Boolean> missing, Applied<Boolean> key) {
        String needed = missing.names().key();
        settings.problem(
                settings.say(
                        key,
                        needed
                                + " is disabled, so cannot enable "
                                + key.names().key()
                                + "; set "
                                + needed
                                + "=true, on every server first"));
    }

    private static <T> Applied<T> key(String name, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(Names.plain(name), values, fallback, false);
        ALL.add(key);
        return key;
    }
}
