package zabra.network.sasl;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.port.SaslExchange;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;
import zabra.tree.acl.SaslAuthProvider;

/** Begins the SASL exchanges of a server's clients. Thread-safe. */
public final class SaslServers {
    private static final Logger LOG = LoggerFactory.getLogger(SaslServers.class);

    /** What clients of ZooKeeper expect in a DIGEST-MD5 challenge. */
    static final Acceptor.Digest DIGEST = new Acceptor.Digest("zookeeper", "zk-sasl-md5");

    private final SaslOptions options;
    private final Acceptor acceptor;
    private final String defaultRealm;
    private final List<String> warnings;

    /** The options of the JAAS section if it names Kerberos; else empty. */
    private final Map<String, ?> kerberos;

    private SaslServers(
            SaslOptions options,
            Acceptor acceptor,
            List<String> warnings,
            Map<String, ?> kerberos) {
        this.kerberos = kerberos;
        this.warnings = List.copyOf(warnings);
        this.options = options;
        this.acceptor = acceptor;
        this.defaultRealm = acceptor.isKerberos() ? defaultRealm() : "";
    }

    /**
     * Reads the JAAS file, and logs this server in where it says Kerberos.
     *
     * @return null where the file has no section about this server: clients log in without SASL
     * @throws IOException where the file cannot be read, or Kerberos refuses this server
     */
    public static SaslServers start(SaslOptions options) throws IOException {
        JaasSection section = JaasSection.read(options.jaasFile(), options.section());
        if (section == null) {

            return null;
        }
        if (section.isKerberos()) {
            return new SaslServers(
                    options, Acceptor.byKerberos(section), List.of(), section.options());
        }
        List<String> warnings = new ArrayList<>();
        Passwords users = section.passwords(warnings::add);
        if (!options.superPassword().isEmpty()) {
            users = users.with(SaslAuthProvider.SUPER_USER, options.superPassword());
        }
        if (users.present().isEmpty()) {
            warnings.add(section.namesNoUser(options.jaasFile()));
        }
        return new SaslServers(options, Acceptor.byPasswords(users, DIGEST), warnings, Map.of());
    }

    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("nobody").getRealm();
        } catch (IllegalArgumentException e) {
            LOG.info("krb5.conf names no default realm: {}", e.getMessage());
            return "";
        }
    }

    /**
     * The exchange of one client.
     *
     * @param remoteAddress the client's, for the log
     */
    public SaslExchange begin(String remoteAddress) {
        return new MechanismExchange(() -> this, remoteAddress, () -> {});
    }

    /** The mistakes in the files, with which a server still works. They may name users. */
    public List<String> warnings() {
        return warnings;
    }

    /**
     * Whether a login would succeed now. Only the KDC knows whether it still has a principal.
     *
     * @param password empty for a Kerberos ticket
     */
    public boolean accepts(String user, Optional<String> password) {
        return password.isEmpty()
                ? isKerberos()
                : acceptor.passwords().accepts(user, password.get());
    }

    /** Whether the login has used what is now the user's old password. */
    public boolean hasOldPassword(SaslProof login) {
        String old = acceptor.passwords().old().get(login.user());
        return login.password().filter(used -> used.equals(old)).isPresent();
    }

    /** An argument is empty if clients cannot log in. */
    public static UserChanges changes(Optional<SaslServers> before, Optional<SaslServers> after) {
        return UserChanges.between(passwords(before), passwords(after));
    }

    /**
     * Whether a client that can log in now may be refused by the next logins, which may be none.
     */
    public boolean losesUsersWith(Optional<SaslServers> next) {
        return !passwords(next).acceptsAll(acceptor.passwords())
                || (isKerberos()
                        && next.filter(other -> other.kerberos.equals(kerberos)).isEmpty());
    }

    private static Passwords passwords(Optional<SaslServers> logins) {
        return logins.map(own -> own.acceptor.passwords()).orElse(Passwords.NONE);
    }

    /** False if this server uses Kerberos, and no KDC answered. */
    public boolean isVerified() {
        return acceptor.isVerified();
    }

    /** Whether anybody can log in. */
    public boolean hasUsers() {
        return acceptor.hasUsers();
    }

    /** Whether clients log in with Kerberos tickets instead of passwords. */
    public boolean isKerberos() {
        return acceptor.isKerberos();
    }

    boolean toleratesFailures() {
        return options.toleratesFailures();
    }

    Acceptor acceptor() {
        return acceptor;
    }

    /** The identities of a client that proved this name. */
    public List<Id> identities(String proved) {
        String name = userName(PrincipalName.parse(proved), proved);
        List<Id> identities = new ArrayList<>();
        identities.add(new Id(SaslAuthProvider.SCHEME, name));
        if (options.superUsers().contains(name)) {
            identities.add(Acls.SUPER);
        }
        return identities;
    }

    private String userName(PrincipalName principal, String proved) {
        String name = options.localNames().of(principal, defaultRealm);
        if (name == null) {
            return proved;
        }
        String host =
                principal.host() == null || options.removesHost() ? "" : "/" + principal.host();
        String realm =
                principal.realm() == null || options.removesRealm() ? "" : "@" + principal.realm();
        return name + host + realm;
    }
}
