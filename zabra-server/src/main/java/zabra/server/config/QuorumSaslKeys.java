package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.Proof.MEMBERS;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.text;
import static zabra.server.config.Values.trueOrFalse;

import java.nio.file.Path;
import java.util.Optional;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.server.config.ConfigKey.Applied;

/** Declares and reads the keys for SASL authentication between servers. */
final class QuorumSaslKeys {
    static final KeyGroup KEYS = new KeyGroup("Between servers: passwords and Kerberos");

    static final Applied<Boolean> ENABLED =
            KEYS.plain("quorum.auth.enableSasl", trueOrFalse(), false)
                    .with(PROTECTS)
                    .provedBy(MEMBERS)
                    .means(
                            "servers can authenticate to each other, see"
                                    + " [security.md](logins.md#servers-prove-who-they-are)");
    static final Applied<Boolean> PROVES =
            KEYS.plain("quorum.auth.learnerRequireSasl", trueOrFalse(), false)
                    .with(PROTECTS)
                    .live()
                    .provedBy(MEMBERS)
                    .means("this server authenticates when it connects to another one");
    static final Applied<Boolean> DEMANDS =
            KEYS.plain("quorum.auth.serverRequireSasl", trueOrFalse(), false)
                    .with(PROTECTS)
                    .live()
                    .provedBy(MEMBERS)
                    .means("this server refuses others that do not authenticate");
    static final Applied<String> SERVER_SECTION =
            KEYS.plain("quorum.auth.server.saslLoginContext", text(), "QuorumServer")
                    .with(PROTECTS)
                    .provedBy(MEMBERS)
                    .means("section of the JAAS file for servers that connect to this one");
    static final Applied<String> LEARNER_SECTION =
            KEYS.plain("quorum.auth.learner.saslLoginContext", text(), "QuorumLearner")
                    .with(PROTECTS)
                    .provedBy(MEMBERS)
                    .means("section with the credentials of this server");
    static final Applied<String> SERVICE_PRINCIPAL =
            KEYS.plain("quorum.auth.kerberos.servicePrincipal", text(), "zkquorum/localhost")
                    .with(PROTECTS)
                    .provedBy(MEMBERS)
                    .means(
                            "principal of the other servers; `_HOST` stands for the host in their"
                                    + " `server.N` line");
    static final Applied<Boolean> CANONICAL_NAMES =
            KEYS.prefixed("kerberos.canonicalizeHostNames", onlyTrue(), false)
                    .provedBy(MEMBERS)
                    .means(
                            "the `server.N` lines have aliases, and the principals have the names"
                                    + " that DNS has for their addresses");

    private QuorumSaslKeys() {}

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
}
