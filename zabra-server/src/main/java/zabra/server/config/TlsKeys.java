package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.Proof.CLIENTS;
import static zabra.server.config.Proof.MEMBERS;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.bindAddress;
import static zabra.server.config.Values.choice;
import static zabra.server.config.Values.file;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.port;
import static zabra.server.config.Values.text;
import static zabra.server.config.Values.trueOrFalse;

import java.nio.file.Path;
import java.util.Map;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The keys for TLS and for authentication by client certificate. */
final class TlsKeys {
    static final KeyGroup CLIENT_KEYS = new KeyGroup("Clients: TLS");
    static final KeyGroup QUORUM_KEYS = new KeyGroup("Between servers: TLS");

    /** The one scheme that knows a client by its certificate. */
    static final String X509 = "x509";

    static final Applied<Path> CERTIFICATE =
            CLIENT_KEYS
                    .own("tls.certificate", file(), null)
                    .with(PROTECTS)
                    .provedBy(MEMBERS, CLIENTS)
                    .means(
                            "PEM file with the server's certificate. Every port then uses TLS,"
                                + " except `clientPort` if there is a `secureClientPort`. `ssl.…`"
                                + " and `ssl.quorum.…` override this key and the next two");
    static final Applied<Path> KEY =
            CLIENT_KEYS
                    .own("tls.key", file(), null)
                    .showsDefault("in that file, or beside it")
                    .with(PROTECTS)
                    .provedBy(MEMBERS, CLIENTS)
                    .means("PEM file with the key of the certificate");
    static final Applied<Path> AUTHORITY =
            CLIENT_KEYS
                    .own("tls.authority", file(), null)
                    .showsDefault("required with `tls.certificate`")
                    .with(PROTECTS)
                    .provedBy(MEMBERS, CLIENTS)
                    .means(
                            "PEM file with the authority that signs the certificates of servers and"
                                    + " clients");

    static final Applied<Boolean> OPEN_SSL =
            CLIENT_KEYS
                    .prefixed(
                            "ssl.sslProvider",
                            choice(
                                            Map.of(
                                                    "jdk",
                                                    false,
                                                    "openssl",
                                                    true,
                                                    "openssl_refcnt",
                                                    true),
                                            "JDK or OPENSSL")
                                    .or(false, "the TLS of the JDK is used"),
                            false)
                    .showsDefault("JDK")
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means(
                            "`OPENSSL`: the client ports use"
                                    + " [BoringSSL](tls.md#cheaper-handshakes)");

    static final Applied<Boolean> BORING_SSL =
            CLIENT_KEYS
                    .own("tls.boringSsl", trueOrFalse(), false)
                    .showsDefault("as `ssl.sslProvider` says")
                    .with(PROTECTS)
                    .provedBy(START)
                    .onlyTo(Direction.LESS)
                    .means(
                            "the client ports use [BoringSSL](tls.md#cheaper-handshakes)"
                                    + " instead of the TLS of the JDK");

    static final Applied<Integer> PORT =
            CLIENT_KEYS
                    .plain("secureClientPort", port(), 0)
                    .with(PROTECTS)
                    .provedBy(CLIENTS)
                    .means("port for clients with TLS; 0: none");
    static final Applied<String> ADDRESS =
            CLIENT_KEYS
                    .plain("secureClientPortAddress", bindAddress(), "")
                    .showsDefault("any")
                    .with(PROTECTS)
                    .provedBy(CLIENTS)
                    .means("address of that port");
    static final Applied<Boolean> BOTH =
            CLIENT_KEYS
                    .prefixed("client.portUnification", onlyTrue(), false)
                    .live()
                    .provedBy(CLIENTS)
                    .means("`clientPort` accepts connections with and without TLS");
    static final TlsKeySet OF_CLIENTS = new TlsKeySet(CLIENT_KEYS, false);
    static final Applied<String> SCHEME =
            CLIENT_KEYS
                    .prefixed("ssl.authProvider", text(), X509)
                    .showsDefault("x509")
                    .with(PROTECTS)
                    .provedBy(START)
                    .means("no other value is possible");
    static final Applied<Integer> HANDSHAKES =
            CLIENT_KEYS
                    .prefixed("netty.server.outstandingHandshake.limit", atLeast(-1, ""), 250)
                    .provedBy(START)
                    .means("TLS handshakes at the same time; 0 or less: no limit");
    static final Applied<String> SUPER_USER =
            CLIENT_KEYS
                    .prefixed("X509AuthenticationProvider.superUser", text(), "")
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("subject of the certificate of the super user");
    static final Applied<Boolean> SERVERS =
            QUORUM_KEYS
                    .plain("sslQuorum", onlyTrue(), false)
                    .with(PROTECTS)
                    .live()
                    .provedBy(MEMBERS)
                    .means(
                            "servers use TLS for the connections between them. With"
                                    + " `tls.certificate` the default is `true`");
    static final Applied<Boolean> SERVERS_BOTH =
            QUORUM_KEYS
                    .plain("portUnification", onlyTrue(), false)
                    .live()
                    .provedBy(MEMBERS, CLIENTS)
                    .means(
                            "this server also accepts other servers without TLS, while you change"
                                    + " the ensemble to TLS. So do its pages");
    static final TlsKeySet OF_SERVERS = new TlsKeySet(QUORUM_KEYS, true);
    static final StoreKeys QUORUM_CLIENT =
            StoreKeys.declare(
                    QUORUM_KEYS,
                    "ssl.quorum.client.keyStore.",
                    Names::prefixed,
                    MEMBERS,
                    "the common key store",
                    "separate certificate for connections to other servers");

    /** True by default in ZooKeeper. It disables some checks and mechanisms. */
    static final Applied<Boolean> FIPS_MODE =
            QUORUM_KEYS
                    .prefixed("fips-mode", onlyTrue(), false)
                    .showsDefault("not set")
                    .with(PROTECTS)
                    .provedBy(MEMBERS)
                    .means(
                            "`false`, if it is set: each server needs its host name in its"
                                    + " certificate. `true`: servers may not use passwords");

    private TlsKeys() {}
}
