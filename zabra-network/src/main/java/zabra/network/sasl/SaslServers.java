package zabra.network.sasl;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final String SUPER = "super";

    private final SaslOptions options;
    private final Acceptor acceptor;
    private final String defaultRealm;

    private SaslServers(SaslOptions options, Acceptor acceptor) {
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
            LOG.info(
                    "{} has no section {}: clients cannot log in by SASL",
                    options.jaasFile(),
                    options.section());
            return null;
        }
        if (section.isKerberos()) {
            return new SaslServers(options, Acceptor.byKerberos(section));
        }
        Map<String, String> users = new HashMap<>(section.users());
        if (!options.superPassword().isEmpty()) {
            users.put(SUPER, options.superPassword());
        }
        if (users.isEmpty()) {
            LOG.warn(section.namesNoUser(options.jaasFile()));
        }
        return new SaslServers(options, Acceptor.byPasswords(users, DIGEST));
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
        return new MechanismExchange(this, remoteAddress);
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
    List<Id> identities(String proved) {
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
