package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;
import static zabra.server.config.ConfigWarning.Kind.OTHER_VALUE;
import static zabra.server.config.ConfigWarning.Kind.UNSAFE;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ClientPortOptions;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.tls.ClientAuth;
import zabra.network.tls.NameRules;
import zabra.network.tls.PortMode;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.StoreType;
import zabra.network.tls.TlsOptions;
import zabra.network.tls.TlsOptions.Revocation;
import zabra.protocol.quorum.PeerAddress;

/** Builds the TLS configuration from its keys. It does not read the stores. */
final class TlsAssembly {
    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    private final Settings settings;

    TlsAssembly(Settings settings) {
        this.settings = settings;
    }

    /**
     * @param named the TLS port in this server's own line
     */
    TlsConfig assemble(Optional<PeerAddress> named) {
        // Invalid values are reported even if TLS is off.
        TlsKeys.CLIENT_KEYS.all().forEach(settings::get);
        TlsKeys.QUORUM_KEYS.all().forEach(settings::get);
        int port = settings.get(TlsKeys.PORT);
        String host = settings.get(TlsKeys.ADDRESS);
        if (named.isPresent()) {
            if (port != 0 && port != named.get().port()) {
                settings.problem(
                        settings.say(
                                TlsKeys.PORT,
                                "this server's line has the TLS port "
                                        + named.get().port()
                                        + "; remove one of them"));
            }
            port = named.get().port();
            host = host.isEmpty() && !named.get().isWildcard() ? named.get().host() : host;
        }
        checkPort(port);
        checkOwnKeys();
        PortMode clientPort = clientPort(port != 0);
        boolean tls = port != 0 || clientPort.takesTls();
        if (!tls && !settings.has(TlsKeys.CERTIFICATE)) {
            return TlsConfig.OFF;
        }
        return new TlsConfig(
                clientPort,
                new ClientPortOptions(
                        port == 0 ? ClientPortOptions.NONE : port,
                        host,
                        settings.get(BasicKeys.CLIENT_PORT_BACKLOG)),
                settings.get(TlsKeys.HANDSHAKES),
                tls ? clients(port != 0 ? TlsKeys.PORT : TlsKeys.BOTH) : Optional.empty(),
                pages(),
                readers());
    }

    /** The ports and certificates of a running server, with the modes of these settings. */
    TlsConfig withModes(TlsConfig running) {
        return new TlsConfig(
                clientPort(running.securePort().isListening()),
                running.securePort(),
                running.handshakesMax(),
                running.clients(),
                pages(),
                running.readers());
    }

    /** Whether this server uses TLS when it connects to another server. */
    boolean callsWithTls() {
        return settings.has(TlsKeys.SERVERS)
                ? settings.get(TlsKeys.SERVERS)
                : settings.has(TlsKeys.CERTIFICATE);
    }

    QuorumTlsOptions serverModes(TlsOptions options) {
        return new QuorumTlsOptions(
                options,
                callsWithTls(),
                settings.get(TlsKeys.SERVERS_BOTH) ? PortMode.BOTH : PortMode.TLS);
    }

    private void checkPort(int port) {
        if (port == 0 && settings.has(TlsKeys.ADDRESS) && !settings.isInvalid(TlsKeys.PORT)) {
            settings.problem(
                    settings.say(
                            TlsKeys.ADDRESS,
                            "secureClientPortAddress is set but secureClientPort is not set; add a"
                                    + " line such as secureClientPort=2281"));
        }
        if (port != 0 && port == settings.get(BasicKeys.CLIENT_PORT)) {
            settings.problem(
                    settings.say(
                            TlsKeys.PORT,
                            "clientPort has the same number; choose another one, or set"
                                    + " client.portUnification=true and remove this key"));
        }
    }

    private void checkOwnKeys() {
        boolean certificate = settings.has(TlsKeys.CERTIFICATE);
        if (certificate && !settings.has(TlsKeys.AUTHORITY)) {
            settings.problem(
                    settings.say(
                            TlsKeys.CERTIFICATE,
                            "tls.authority is not set; name the PEM file with the certificate of"
                                    + " the authority that signs your certificates"));
        }
        for (ConfigKey.Applied<Path> key : List.of(TlsKeys.KEY, TlsKeys.AUTHORITY)) {
            if (!certificate && settings.has(key)) {
                settings.problem(
                        settings.say(
                                key,
                                "tls.certificate is not set; name the PEM file with this server's"
                                        + " certificate"));
            }
        }
    }

    /** The {@code tls.*} keys make the client port use TLS, unless there is a secure port. */
    private PortMode clientPort(boolean hasSecurePort) {
        if (settings.get(TlsKeys.BOTH)) {
            return PortMode.BOTH;
        }
        return settings.has(TlsKeys.CERTIFICATE) && !hasSecurePort ? PortMode.TLS : PortMode.PLAIN;
    }

    /**
     * @param asking the key that makes TLS necessary
     */
    private Optional<TlsOptions> clients(ConfigKey asking) {
        if (!settings.get(TlsKeys.SCHEME).equals(TlsKeys.X509)) {
            settings.problem(
                    settings.say(TlsKeys.SCHEME, "only scheme x509 is supported; remove the key"));
        }
        TlsKeySet keys = TlsKeys.OF_CLIENTS;
        boolean names = settings.get(keys.names) && settings.get(keys.callerNames);
        return options(
                        keys,
                        asking,
                        new NameRules(names, settings.get(keys.reverseLookup), List.of(), false))
                .map(options -> options.withProvider(provider()));
    }

    private TlsOptions.Provider provider() {
        boolean hasOwnKey = settings.has(TlsKeys.BORING_SSL);
        return settings.get(hasOwnKey ? TlsKeys.BORING_SSL : TlsKeys.OPEN_SSL)
                ? TlsOptions.Provider.BORING_SSL
                : TlsOptions.Provider.JDK;
    }

    private PortMode pages() {
        if (!settings.has(TlsKeys.CERTIFICATE)) {
            return PortMode.PLAIN;
        }
        return settings.get(TlsKeys.SERVERS_BOTH) ? PortMode.BOTH : PortMode.TLS;
    }

    /** The admin server's TLS mode: from its own keys, else that of the other HTTP ports. */
    PortMode adminMode() {
        if (settings.get(MonitorKeys.ADMIN_ONLY_TLS)) {
            return PortMode.TLS;
        }
        return settings.get(MonitorKeys.ADMIN_BOTH) ? PortMode.BOTH : pages();
    }

    /** The admin server uses the quorum certificate, as in ZooKeeper. */
    Optional<TlsOptions> admin() {
        if (!adminMode().takesTls()) {
            return Optional.empty();
        }
        ClientAuth asked =
                settings.get(MonitorKeys.ADMIN_CERTIFICATE) ? ClientAuth.NEED : ClientAuth.WANT;
        ConfigKey asking =
                settings.has(MonitorKeys.ADMIN_ONLY_TLS)
                        ? MonitorKeys.ADMIN_ONLY_TLS
                        : settings.has(MonitorKeys.ADMIN_BOTH)
                                ? MonitorKeys.ADMIN_BOTH
                                : TlsKeys.CERTIFICATE;
        return options(TlsKeys.OF_SERVERS, asking, NameRules.UNCHECKED)
                .map(options ->
                        new TlsOptions(
                                options.keys(),
                                options.serverTrusted().or(options::trusted),
                                options.protocols(),
                                options.cipherSuites(),
                                asked,
                                options.names(),
                                options.revocation(),
                                Optional.empty(),
                                Optional.empty(),
                                TlsOptions.Provider.JDK));
    }

    /** Health and metrics need no client certificate: probes have none, and see no secrets. */
    private Optional<TlsOptions> readers() {
        return own(TlsKeys.CERTIFICATE, TlsKeys.KEY)
                .map(keys ->
                        new TlsOptions(
                                keys,
                                own(TlsKeys.AUTHORITY, null),
                                PROTOCOLS,
                                List.of(),
                                ClientAuth.NONE,
                                NameRules.UNCHECKED,
                                Revocation.UNCHECKED,
                                Optional.empty(),
                                Optional.empty(),
                                TlsOptions.Provider.JDK));
    }

    /**
     * TLS between servers; empty for plain text.
     *
     * @param membership the servers that certificates may be for
     */
    Optional<QuorumTlsOptions> servers(Membership membership) {
        TlsKeySet keys = TlsKeys.OF_SERVERS;
        boolean both = settings.get(TlsKeys.SERVERS_BOTH);
        boolean own = settings.has(TlsKeys.CERTIFICATE);
        if (!callsWithTls() && !(both && (own || settings.has(keys.keys.location())))) {
            if (both) {
                settings.warn(
                        NO_EFFECT,
                        TlsKeys.SERVERS_BOTH,
                        "no effect without a certificate; set ssl.quorum.keyStore.location"
                                + " and ssl.quorum.trustStore.location");
            }
            return Optional.empty();
        }
        return options(keys, TlsKeys.SERVERS, serverNames(keys, membership)).map(this::serverModes);
    }

    /**
     * ZooKeeper 3.9.0 to 3.9.5 does not check the names of servers in FIPS mode, its default. So a
     * member with ZooKeeper's key stores may have a wrong name, unless a key demands the right one.
     */
    private NameRules serverNames(TlsKeySet keys, Membership membership) {
        if (!settings.get(keys.names)) {
            return NameRules.UNCHECKED;
        }
        boolean zookeepers = settings.has(keys.keys.location());
        boolean fips = !settings.has(TlsKeys.FIPS_MODE) || settings.get(TlsKeys.FIPS_MODE);
        return new NameRules(
                settings.get(keys.callerNames),
                settings.get(keys.reverseLookup),
                membership.members().values().stream()
                        .flatMap(member -> member.endpoints().stream())
                        .map(Member.Endpoint::host)
                        .distinct()
                        .toList(),
                !zookeepers || !fips || settings.has(keys.names));
    }

    /** The TLS options of {@code metricsProvider.httpsPort}. */
    Optional<TlsOptions> metrics() {
        ClientAuth clientAuth = MonitorKeys.metricsClientAuth(settings);
        return certificate(MonitorKeys.SECURE_METRICS_KEYS, MonitorKeys.SECURE_METRICS_PORT)
                .map(keys ->
                        new TlsOptions(
                                keys,
                                trusted(
                                        MonitorKeys.SECURE_METRICS_TRUSTED,
                                        MonitorKeys.SECURE_METRICS_PORT,
                                        clientAuth != ClientAuth.NONE),
                                protocols(
                                        MonitorKeys.SECURE_METRICS_PROTOCOLS, PROTOCOLS.getFirst()),
                                settings.get(MonitorKeys.SECURE_METRICS_CIPHERS),
                                clientAuth,
                                NameRules.UNCHECKED,
                                Revocation.UNCHECKED,
                                Optional.empty(),
                                Optional.empty(),
                                TlsOptions.Provider.JDK));
    }

    /**
     * @param asking the key that makes TLS necessary
     */
    private Optional<TlsOptions> options(TlsKeySet keys, ConfigKey asking, NameRules names) {
        boolean connects = asking.equals(TlsKeys.SERVERS);
        ClientAuth clientAuth = settings.get(keys.clientAuth);
        Optional<StoreOptions> serverTrusted = keys.serverTrusted.options(settings);
        boolean used = clientAuth != ClientAuth.NONE && (connects || serverTrusted.isEmpty());
        return certificate(keys.keys, asking)
                .map(certificate ->
                        new TlsOptions(
                                certificate,
                                trusted(keys.trusted, asking, used),
                                protocols(keys.protocols, settings.get(keys.protocol)),
                                settings.get(keys.ciphers),
                                clientAuth,
                                names,
                                revocation(keys),
                                connects
                                        ? TlsKeys.QUORUM_CLIENT.options(settings)
                                        : Optional.empty(),
                                serverTrusted,
                                TlsOptions.Provider.JDK));
    }

    private Optional<StoreOptions> certificate(StoreKeys keys, ConfigKey asking) {
        Optional<StoreOptions> store =
                keys.options(settings).or(() -> own(TlsKeys.CERTIFICATE, TlsKeys.KEY));
        if (store.isEmpty()) {
            settings.problem(
                    settings.say(
                            asking,
                            "TLS needs a certificate; set "
                                    + keys.location().names().key()
                                    + " to a file with the server's certificate and key (PEM,"
                                    + " PKCS12 or JKS)"));
        }
        return store;
    }

    private Optional<StoreOptions> trusted(StoreKeys keys, ConfigKey asking, boolean used) {
        Optional<StoreOptions> store =
                keys.options(settings).or(() -> own(TlsKeys.AUTHORITY, null));
        if (store.isEmpty() && used && settings.has(asking)) {
            settings.warn(
                    UNSAFE,
                    asking,
                    keys.location().names().key()
                            + " is not set: certificates of all authorities that this Java"
                            + " trusts are accepted");
        }
        return store;
    }

    /**
     * @param key where the private key is; null for a file without one
     */
    private Optional<StoreOptions> own(ConfigKey.Applied<Path> file, ConfigKey.Applied<Path> key) {
        return Optional.ofNullable(settings.get(file))
                .map(path ->
                        new StoreOptions(
                                file.names().key(),
                                path,
                                Optional.ofNullable(key == null ? null : settings.get(key)),
                                Optional.of(StoreType.PEM),
                                "",
                                Optional.empty()));
    }

    private List<String> protocols(ConfigKey.Applied<List<String>> key, String newest) {
        List<String> asked = settings.get(key);
        if (asked.isEmpty()) {
            return PROTOCOLS.subList(PROTOCOLS.indexOf(newest), PROTOCOLS.size());
        }
        List<String> allowed = new ArrayList<>(PROTOCOLS);
        allowed.retainAll(asked);
        List<String> others = new ArrayList<>(asked);
        others.removeAll(PROTOCOLS);
        if (allowed.isEmpty()) {
            settings.problem(settings.say(key, "none of these is safe; expected TLSv1.3,TLSv1.2"));
        } else if (!others.isEmpty()) {
            settings.warn(
                    OTHER_VALUE,
                    key,
                    String.join(", ", others) + " is ignored, because it is not safe");
        }
        return allowed;
    }

    private Revocation revocation(TlsKeySet keys) {
        if (settings.get(keys.revocationService)) {
            return Revocation.SERVICE;
        }
        return settings.get(keys.revocationList) ? Revocation.LIST : Revocation.UNCHECKED;
    }
}
