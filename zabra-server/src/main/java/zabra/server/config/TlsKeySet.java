package zabra.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import zabra.network.tls.ClientAuth;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The TLS keys under one prefix: {@code ssl.} for clients, {@code ssl.quorum.} for servers. */
final class TlsKeySet {
    private final List<Applied<?>> all = new ArrayList<>();
    private final String prefix;

    /** The certificate with its key. */
    final StoreKeys keys;

    /** The trust store. */
    final StoreKeys trusted;

    /** A separate trust store for incoming connections. */
    final StoreKeys serverTrusted;

    final Applied<String> protocol;
    final Applied<List<String>> protocols;
    final Applied<List<String>> ciphers;
    final Applied<ClientAuth> clientAuth;
    final Applied<Boolean> names;
    final Applied<Boolean> callerNames;
    final Applied<Boolean> reverseLookup;
    final Applied<Boolean> revocationList;
    final Applied<Boolean> revocationService;

    /**
     * @param prefix of every key
     * @param checksCallers whether callers' host names are verified by default
     */
    TlsKeySet(String prefix, boolean checksCallers) {
        this.prefix = prefix;
        keys = store("keyStore.");
        trusted = store("trustStore.");
        serverTrusted = store("server.trustStore.");
        protocol =
                key(
                        "protocol",
                        Values.choice(
                                Map.of(
                                        "tlsv1.3", "TLSv1.3", "tlsv1.2", "TLSv1.2", "tls",
                                        "TLSv1.3"),
                                "TLSv1.3 or TLSv1.2"),
                        "TLSv1.3");
        protocols =
                key(
                        "enabledProtocols",
                        Values.list("TLS versions, separated by commas"),
                        List.of());
        ciphers = key("ciphersuites", Values.list("cipher suites, separated by commas"), List.of());
        clientAuth =
                key(
                        "clientAuth",
                        Values.choice(
                                Map.of(
                                        "none", ClientAuth.NONE,
                                        "want", ClientAuth.WANT,
                                        "need", ClientAuth.NEED),
                                "none, want or need"),
                        ClientAuth.NEED);
        names = flag("hostnameVerification", true);
        callerNames = flag("clientHostnameVerification", checksCallers);
        reverseLookup = flag("allowReverseDnsLookup", checksCallers);
        revocationList = flag("crl", false);
        revocationService = flag("ocsp", false);
    }

    /** All keys declared here. */
    List<Applied<?>> all() {
        return List.copyOf(all);
    }

    private StoreKeys store(String kind) {
        return StoreKeys.declare(prefix + kind, Names::prefixed, all);
    }

    private Applied<Boolean> flag(String name, boolean fallback) {
        return key(name, Values.onlyTrue(), fallback);
    }

    private <T> Applied<T> key(String name, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(Names.prefixed(prefix + name), values, fallback, false);
        all.add(key);
        return key;
    }
}
