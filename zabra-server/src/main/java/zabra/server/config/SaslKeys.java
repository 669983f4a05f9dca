package zabra.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.network.sasl.JaasPath;
import zabra.network.sasl.LocalNames;
import zabra.network.sasl.SaslOptions;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** Declares and reads the keys for SASL logins of clients. */
final class SaslKeys {
    private static final List<Applied<?>> ALL = new ArrayList<>();

    private SaslKeys() {}

    static final Applied<Path> JAAS_FILE =
            key(
                    Names.raw("java.security.auth.login.config"),
                    new Values<>(SaslKeys::file, "the path of a JAAS file").orNothing(),
                    null);
    static final Applied<String> SECTION =
            key(Names.prefixed("sasl.serverconfig"), Values.text(), "Server");
    static final Applied<Boolean> TOLERATES_FAILURES = no("allowSaslFailedClients");
    static final Applied<Boolean> REQUIRED = no("sessionRequireClientSASLAuth");
    static final Applied<String> SUPER_USER = key(Names.prefixed("superUser"), Values.text(), "");
    static final Applied<String> SUPER_PASSWORD =
            new Applied<>(
                    Names.prefixed("SASLAuthenticationProvider.superPassword"),
                    Values.text(),
                    "",
                    true);
    static final Applied<String> ANY_USER =
            key(Names.prefixed("letAnySaslUserDoX"), Values.text(), "");
    static final Applied<Boolean> REMOVES_HOST = no("kerberos.removeHostFromPrincipal");
    static final Applied<Boolean> REMOVES_REALM = no("kerberos.removeRealmFromPrincipal");
    static final Applied<LocalNames> LOCAL_NAMES =
            key(
                    Names.prefixed("security.auth_to_local"),
                    new Values<>(LocalNames::parse, "rules such as RULE:[2:$1] or DEFAULT")
                            .orNothing(),
                    LocalNames.DEFAULT);

    static {
        ALL.add(SUPER_PASSWORD);
    }

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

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

    private static <T> Applied<T> key(Names names, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(names, values, fallback, false);
        ALL.add(key);
        return key;
    }

    private static Applied<Boolean> no(String name) {
        return key(Names.prefixed(name), Values.onlyTrue(), false);
    }
}
