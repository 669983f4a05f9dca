package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.ConfigKey.Trait.SECRET;
import static zabra.server.config.Proof.CLIENTS;
import static zabra.server.config.Proof.MEMBERS;
import static zabra.server.config.Proof.NONE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.text;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import zabra.network.sasl.JaasPath;
import zabra.network.sasl.LocalNames;
import zabra.network.sasl.SaslOptions;
import zabra.server.config.ConfigKey.Applied;

/** Declares and reads the keys for SASL logins of clients. */
final class SaslKeys {
    static final KeyGroup KEYS = new KeyGroup("Clients: passwords and Kerberos");

    static final Applied<Path> JAAS_FILE =
            KEYS.raw(
                            "java.security.auth.login.config",
                            new Values<>(SaslKeys::file, "the path of a JAAS file").orNothing(),
                            null)
                    .with(PROTECTS)
                    .provedBy(MEMBERS, CLIENTS)
                    .means(
                            "JAAS file. Its section `Server` defines how clients log in by SASL,"
                                    + " see [security.md](logins.md#users-with-passwords)");
    static final Applied<String> SECTION =
            KEYS.prefixed("sasl.serverconfig", text(), "Server")
                    .provedBy(CLIENTS)
                    .means("name of that section");
    static final Applied<Boolean> REQUIRED =
            KEYS.prefixed("sessionRequireClientSASLAuth", onlyTrue(), false)
                    .with(PROTECTS)
                    .live()
                    .provedBy(CLIENTS)
                    .means("only clients that log in by SASL are served");
    static final Applied<Boolean> TOLERATES_FAILURES =
            KEYS.prefixed("allowSaslFailedClients", onlyTrue(), false)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("a client whose login fails may continue without an identity");
    static final Applied<String> SUPER_USER =
            KEYS.prefixed("superUser", text(), "")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("the SASL user who passes all checks; `superUser.…` names more of them");
    static final Applied<String> SUPER_PASSWORD =
            KEYS.prefixed("SASLAuthenticationProvider.superPassword", text(), "")
                    .with(SECRET)
                    .live()
                    .provedBy(CLIENTS)
                    .means("password of the SASL user `super`");
    static final Applied<String> ANY_USER =
            KEYS.prefixed("letAnySaslUserDoX", text(), "")
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("an ACL entry with this id stands for every SASL user");
    static final Applied<Boolean> REMOVES_HOST =
            KEYS.prefixed("kerberos.removeHostFromPrincipal", onlyTrue(), false)
                    .provedBy(NONE)
                    .means("`hbase/host1@REALM` becomes `hbase@REALM`");
    static final Applied<Boolean> REMOVES_REALM =
            KEYS.prefixed("kerberos.removeRealmFromPrincipal", onlyTrue(), false)
                    .provedBy(NONE)
                    .means("`bob@REALM` becomes `bob`");
    static final Applied<LocalNames> LOCAL_NAMES =
            KEYS.prefixed(
                            "security.auth_to_local",
                            new Values<>(LocalNames::parse, "rules such as RULE:[2:$1] or DEFAULT")
                                    .orNothing(),
                            LocalNames.DEFAULT)
                    .showsDefault("DEFAULT")
                    .provedBy(NONE)
                    .means("rules that shorten a principal, as in `krb5.conf`");

    private SaslKeys() {}

    /**
     * How clients log in; empty if no JAAS file is named.
     *
     * @param superUsers of the keys {@code superUser.…}
     */
    static Optional<SaslOptions> options(Settings settings, Set<String> superUsers) {
        Path file = settings.get(JAAS_FILE);
        if (file == null) {
            return Optional.empty();
        }
        Set<String> supers = new HashSet<>(superUsers);
        if (!settings.get(SUPER_USER).isEmpty()) {
            supers.add(settings.get(SUPER_USER));
        }
        return Optional.of(
                new SaslOptions(
                        file,
                        settings.get(SECTION),
                        settings.get(TOLERATES_FAILURES),
                        supers,
                        settings.get(SUPER_PASSWORD),
                        settings.get(REMOVES_HOST),
                        settings.get(REMOVES_REALM),
                        settings.get(LOCAL_NAMES)));
    }

    private static Path file(String text) {
        return text.isEmpty() ? null : JaasPath.parse(text);
    }
}
