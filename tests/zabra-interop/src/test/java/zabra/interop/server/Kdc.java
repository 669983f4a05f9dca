package zabra.interop.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.KdcConfigKey;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import zabra.fixtures.OwnPorts;

/** Kerberos for one test: a key distribution centre on a free port of the loopback interface. */
public final class Kdc implements AutoCloseable {
    /** Its only realm, the default one in {@link #config}. */
    public static final String REALM = "EXAMPLE.COM";

    private static final String HOST = "127.0.0.1";

    private final Path directory;
    private final Path config;
    private final SimpleKdcServer server;

    private Kdc(Path directory, int port) throws KrbException {
        this.directory = directory;
        this.config = directory.resolve("krb5.conf");
        this.server = new SimpleKdcServer();
        server.setWorkDir(directory.toFile());
        server.setKdcRealm(REALM);
        server.setKdcHost(HOST);
        server.setAllowUdp(false);
        server.setKdcTcpPort(port);
    }

    /** Starts one whose files are all below {@code directory}. */
    public static Kdc start(Path directory) throws IOException, KrbException {
        Files.createDirectories(directory);
        int port = OwnPorts.next();
        Kdc kdc = new Kdc(directory, port);
        kdc.server.getKdcConfig().setLong(KdcConfigKey.MINIMUM_TICKET_LIFETIME, 1L);
        kdc.server.init();
        Files.writeString(
                kdc.config,
                """
                [libdefaults]
                    default_realm = %1$s
                    dns_lookup_kdc = false
                    dns_lookup_realm = false
                    udp_preference_limit = 1
                [realms]
                    %1$s = {
                        kdc = %2$s:%3$d
                    }
                """
                        .formatted(REALM, HOST, port));
        kdc.server.start();
        return kdc;
    }

    /** The {@code krb5.conf} that leads to it. */
    public Path config() {
        return config;
    }

    public int port() {
        return server.getKdcTcpPort();
    }

    /** A file with the keys of a new principal, whose name here is without the realm. */
    public Path keytab(String principal) throws KrbException {
        Path keytab = directory.resolve(principal.replace('/', '-') + ".keytab");
        server.createPrincipal(principal);
        server.exportPrincipal(principal, keytab.toFile());
        return keytab;
    }

    /** The body of a JAAS section that logs in as a new principal. */
    public String jaasEntry(String principal) throws KrbException {
        return " { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\"%s\" principal=\"%s@%s\"; };\n"
                .formatted(keytab(principal), principal, REALM);
    }

    /** Gives a principal a new key, and writes it over the old keytab. */
    public void renewKey(String principal, Path keytab) throws IOException, KrbException {
        server.getKadmin().changePassword(principal, "new key of " + principal);
        Files.delete(keytab);
        server.exportPrincipal(principal, keytab.toFile());
    }

    /** How long the tickets are good that it gives from now on. */
    public void limitTickets(long seconds) {
        server.getKdcConfig().setLong(KdcConfigKey.MAXIMUM_TICKET_LIFETIME, seconds);
    }

    @Override
    public void close() throws KrbException {
        server.stop();
    }
}
