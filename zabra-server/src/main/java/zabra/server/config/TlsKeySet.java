package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.PROTECTS;

import java.util.List;
import java.util.Map;
import zabra.network.tls.ClientAuth;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The TLS keys under one prefix: {@code ssl.} for clients, {@code ssl.quorum.} for servers. */
final class TlsKeySet {
    static final Values<List<String>> PROTOCOLS = Values.list("TLS versions, separated by commas");
    static final Values<List<String>> CIPHERS = Values.list("cipher suites, separated by commas");
    private static final Values<String> PROTOCOL =
            Values.choice(
                    Map.of("tlsv1.3", "TLSv1.3", "tlsv1.2", "TLSv1.2", "tls", "TLSv1.3"),
                    "TLSv1.3 or TLSv1.2");
    private static final Values<ClientAuth> CLIENT_AUTH =
            Values.oneOf(ClientAuth.values(), "none, want or need");

    private final KeyGroup group;
    private final String prefix;

    /** The proof of most keys in this set: MEMBERS between servers, and else CLIENTS. */
    private final Proof proof;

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

    TlsKeySet(KeyGroup group, boolean quorum) {
        this.group = group;
        proof = quorum ? Proof.MEMBERS : Proof.CLIENTS;
        prefix = quorum ? "ssl.quorum." : "ssl.";
        keys =
                store(
                        "keyStore.",
                        proof,
                        "none",
                        quorum
                                ? "file with this server's certificate and key, as"
                                        + " `ssl.keyStore.location`"
                                : "file with the server's certificate and key; required if a client"
                                        + " port uses TLS. The key may be in a file beside it whose"
                                        + " name ends with `.key`");
        trusted =
                store(
                        "trustStore.",
                        proof,
                        "the authorities that Java trusts",
                        quorum
                                ? "file with the authorities that sign the servers' certificates"
                                : "file with the authorities that sign the clients' certificates");
        // A call to a member does not show how this server treats the members that call it.
        serverTrusted =
                store(
                        "server.trustStore.",
                        quorum ? Proof.NONE : proof,
                        "the common trust store",
                        "separate trust store for incoming connections");
        clientAuth = declareClientAuth(quorum);
        protocol =
                key("protocol", PROTOCOL, "TLSv1.3")
                        .provedBy(proof)
                        .means(
                                quorum
                                        ? "newest version of TLS"
                                        : "newest version of TLS; `TLSv1.2` switches TLS 1.3 off");
        protocols =
                key("enabledProtocols", PROTOCOLS, List.of())
                        .showsDefault("that and the older safe one")
                        .provedBy(proof)
                        .means("`TLSv1.3`, `TLSv1.2` or both");
        ciphers =
                key("ciphersuites", CIPHERS, List.of())
                        .showsDefault("Java's choice")
                        .provedBy(proof)
                        .means(
                                "cipher suites, by Java's names; those that this Java does not have"
                                        + " are ignored");
        names = declareNames(quorum);
        callerNames = declareCallerNames(quorum);
        reverseLookup =
                key("allowReverseDnsLookup", Values.onlyTrue(), quorum)
                        .provedBy(Proof.START)
                        .onlyTo(Direction.MORE)
                        .means(
                                "the certificate may have the host name that DNS has for the"
                                        + " address");
        revocationList =
                key("crl", Values.onlyTrue(), false)
                        .provedBy(proof)
                        .means(
                                (quorum ? "servers" : "clients")
                                        + "' certificates are checked against the revocation list"
                                        + " that they name");
        revocationService = declareRevocationService(quorum);
    }

    private Applied<Boolean> declareRevocationService(boolean quorum) {
        return key("ocsp", Values.onlyTrue(), false)
                .provedBy(proof)
                .means(
                        quorum
                                ? "servers' certificates are checked by the OCSP service that they"
                                        + " name"
                                : "clients' certificates are checked by the OCSP service that they"
                                        + " name, or by the list if they name none");
    }

    private Applied<ClientAuth> declareClientAuth(boolean quorum) {
        return key("clientAuth", CLIENT_AUTH, ClientAuth.NEED)
                .provedBy(quorum ? Proof.NONE : proof)
                .means(
                        quorum
                                ? "`need`: a server that connects must have a certificate;"
                                        + " `want`, `none`: it need not"
                                : "`need`: a client must have a certificate; `want`: it may"
                                        + " have one; `none`: the server does not ask for"
                                        + " one");
    }

    private Applied<Boolean> declareNames(boolean quorum) {
        return key("hostnameVerification", Values.onlyTrue(), true)
                .provedBy(proof)
                .means(
                        quorum
                                ? "a server's certificate must have its host name. With"
                                        + " `ssl.quorum.keyStore.location`, a member [may have"
                                        + " another name](tls.md#host-names-between-servers)"
                                        + " unless you set this key, or `fips-mode=false`"
                                : "false: also switches `ssl.clientHostnameVerification`" + " off");
    }

    private Applied<Boolean> declareCallerNames(boolean quorum) {
        return key("clientHostnameVerification", Values.onlyTrue(), quorum)
                .provedBy(Proof.START)
                .onlyTo(Direction.LESS)
                .means(
                        quorum
                                ? "this also applies to a server that connects: its"
                                        + " certificate must have its address, or a host of"
                                        + " the `server.N` lines"
                                : "a client's certificate must have the address from which"
                                        + " the client connects, or `localhost` if that is"
                                        + " this machine");
    }

    private StoreKeys store(String kind, Proof proved, String shownDefault, String meaning) {
        return StoreKeys.declare(
                group, prefix + kind, Names::prefixed, proved, shownDefault, meaning);
    }

    private <T> KeyGroup.Draft<T> key(String name, Values<T> values, T fallback) {
        return group.prefixed(prefix + name, values, fallback).with(PROTECTS);
    }
}
