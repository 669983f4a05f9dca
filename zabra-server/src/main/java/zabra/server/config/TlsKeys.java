package zabra.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The keys for TLS and for authentication by client certificate. */
final class TlsKeys {
    /** The one scheme that knows a client by its certificate. */
    static final String X509 = "x509";

    private static final List<Applied<?>> ALL = new ArrayList<>();

    private TlsKeys() {}

    static final Applied<Integer> PORT =
            key(Names.plain("secureClientPort"), Values.whole(0, 65535, ""), 0);
    static final Applied<String> ADDRESS =
            key(Names.plain("secureClientPortAddress"), Values.bindAddress(), "");
    static final Applied<Boolean> BOTH =
            key(Names.prefixed("client.portUnification"), Values.onlyTrue(), false);
    static final Applied<Integer> HANDSHAKES =
            key(
                    Names.prefixed("netty.server.outstandingHandshake.limit"),
                    Values.whole(-1, Integer.MAX_VALUE, ""),
                    250);

    static final Applied<Boolean> SERVERS = key(Names.plain("sslQuorum"), Values.onlyTrue(), false);
    static final Applied<Boolean> SERVERS_BOTH =
            key(Names.plain("portUnification"), Values.onlyTrue(), false);

    /** PEM files for all ports: certificate, key and authority. ZooKeeper lacks these keys. */
    static final Applied<Path> CERTIFICATE =
            key(Names.plain("tls.certificate"), Values.file(), null);

    static final Applied<Path> KEY = key(Names.plain("tls.key"), Values.file(), null);
    static final Applied<Path> AUTHORITY = key(Names.plain("tls.authority"), Values.file(), null);

    /** True by default in ZooKeeper. It disables some checks and mechanisms. */
    static final Applied<Boolean> FIPS_MODE =
            key(Names.prefixed("fips-mode"), Values.onlyTrue(), false);

    static final Applied<String> SCHEME =
            key(Names.prefixed("ssl.authProvider"), Values.text(), X509);

    /**
     * Not ZooKeeper's ssl.sslProvider: with that, releases accept clients that BoringSSL refuses.
     */
    static final Applied<Boolean> BORING_SSL =
            key(Names.plain("tls.boringSsl"), Values.trueOrFalse(), false);

    static final Applied<String> SUPER_USER =
            key(Names.prefixed("X509AuthenticationProvider.superUser"), Values.text(), "");

    /** Of the ports for clients. */
    static final TlsKeySet OF_CLIENTS = new TlsKeySet("ssl.", false);

    /** Of the two ports for servers. */
    static final TlsKeySet OF_SERVERS = new TlsKeySet("ssl.quorum.", true);

    /** A separate certificate for connections to other servers. */
    static final StoreKeys QUORUM_CLIENT =
            StoreKeys.declare("ssl.quorum.client.keyStore.", Names::prefixed, ALL);

    static {
        ALL.addAll(OF_CLIENTS.all());
        ALL.addAll(OF_SERVERS.all());
    }

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

    private static <T> Applied<T> key(Names names, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(names, values, fallback, false);
        ALL.add(key);
        return key;
    }
}
