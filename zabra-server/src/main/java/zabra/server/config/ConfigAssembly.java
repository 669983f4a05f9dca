package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;
import static zabra.server.config.ConfigWarning.Kind.SYNTAX;
import static zabra.server.config.ConfigWarning.Kind.UNSAFE;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.network.client.ClientPortOptions;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.protocol.quorum.PeerAddress;

/**
 * Builds a {@link ServerConfig} from settings, and checks rules that span keys. The caller adds the
 * origin.
 */
final class ConfigAssembly {
    private static final Set<String> SCHEMES = Set.of("digest", "ip");

    private final Settings settings;
    private final IndexedKeys families;

    ConfigAssembly(Settings settings, IndexedKeys families) {
        this.settings = settings;
        this.families = families;
    }

    ServerConfig assemble() {
        // A wrong value is reported although no record of a standalone server has these keys.
        List.of(BasicKeys.WATCH, EnsembleKeys.MEMBER_ADMIT).forEach(settings::get);
        DataDirs dirs = dirs();
        IdentityConfig identity = identity();
        TlsAssembly certificates = new TlsAssembly(settings);

        EnsembleAssembly.Assembled ensemble =
                new EnsembleAssembly(settings, families).assemble(dirs, identity);
        TlsConfig tls = certificates.assemble(ensemble.listen().flatMap(Member::secureClient));
        return assemble(
                dirs,
                clientPort(ensemble.listen().flatMap(Member::client), tls),
                tls,
                identity,
                ensemble.config());
    }

    /**
     * The configuration of a running server with these settings. It keeps the ports and the
     * members, and reads no file.
     */
    ServerConfig reassemble(ServerConfig running) {
        TlsAssembly tls = new TlsAssembly(settings);
        Optional<EnsembleConfig> member = running.ensemble().map(this::reassemble);
        return assemble(
                running.dirs(),
                running.clientPort(),
                tls.withModes(running.tls()),
                running.identity(),
                member);
    }

    private EnsembleConfig reassemble(EnsembleConfig running) {
        Optional<QuorumTlsOptions> tls =
                running.ports()
                        .tls()
                        .map(QuorumTlsOptions::options)
                        .map(new TlsAssembly(settings)::serverModes);
        QuorumPortsConfig ports =
                running.ports()
                        .with(
                                tls,
                                QuorumSaslKeys.options(settings),
                                settings.get(EnsembleKeys.MEMBER_ADMIT));
        return running.reloaded(
                settings.get(EnsembleKeys.MEMBER_ZONE),
                settings.get(EnsembleKeys.MEMBER_LEADER),
                ports);
    }

    private ServerConfig assemble(
            DataDirs dirs,
            ClientPortOptions clientPort,
            TlsConfig tls,
            IdentityConfig identity,
            Optional<EnsembleConfig> ensemble) {
        return new ServerConfig(
                dirs,
                clientPort,
                tls,
                SessionKeys.sessions(settings),
                StorageKeys.storage(settings, ensemble.isPresent()),
                ZnodeKeys.tree(settings),
                SessionKeys.connections(settings),
                RequestKeys.requests(settings),
                auth(tls),
                BasicKeys.words(settings),
                ZnodeKeys.reaper(settings),
                StorageKeys.purge(settings),
                MonitorKeys.http(settings, new TlsAssembly(settings)),
                new MonitorConfig(
                        settings.get(MonitorKeys.AUDIT),
                        MonitorKeys.pauses(settings),
                        settings.get(AccessKeys.LOAD_ADMINISTRATORS),
                        settings.get(AccessKeys.LOCAL_ACCESS),
                        settings.get(MonitorKeys.STATUS_ACCEPT)),
                identity,
                ensemble,
                ConfigOrigin.NONE);
    }

    DataDirs dirs() {
        Path data = settings.get(BasicKeys.DATA_DIR);
        if (data == null) {
            if (!settings.has(BasicKeys.DATA_DIR)) {
                settings.problem(settings.missing(BasicKeys.DATA_DIR, "/var/lib/zookeeper"));
            }
            data = Path.of("");
        }
        Path log = settings.get(BasicKeys.DATA_LOG_DIR);
        warnOfRelative(BasicKeys.DATA_DIR);
        warnOfRelative(BasicKeys.DATA_LOG_DIR);
        return DataDirs.of(
                data, log == null ? data : log, settings.get(StorageKeys.DATA_DIR_AUTOCREATE));
    }

    private void warnOfRelative(ConfigKey.Applied<Path> key) {
        Path path = settings.get(key);
        if (path != null && !path.isAbsolute() && !path.startsWith(".") && !path.startsWith("..")) {
            settings.warn(
                    SYNTAX,
                    settings.setting(key),
                    settings.all().get(key).origin()
                            + ": "
                            + path
                            + " is relative. Prepend ./ to indicate that you're sure!");
        }
    }

    /**
     * @param named the client address in this server's own line
     */
    private ClientPortOptions clientPort(Optional<PeerAddress> named, TlsConfig tls) {
        int port = settings.get(BasicKeys.CLIENT_PORT);
        String host = settings.get(BasicKeys.CLIENT_PORT_ADDRESS);
        if (named.isPresent() && (port == 0 || port == named.get().port())) {
            port = named.get().port();
            host = host.isEmpty() && !named.get().isWildcard() ? named.get().host() : host;
        }
        if (port == 0) {
            if (!host.isEmpty() && !settings.isInvalid(BasicKeys.CLIENT_PORT)) {
                settings.problem(
                        settings.say(
                                BasicKeys.CLIENT_PORT_ADDRESS,
                                "clientPortAddress is set but clientPort is not set; add a line"
                                        + " such as clientPort=2181"));
            }
            if (!tls.securePort().isListening()) {
                settings.warn(
                        NO_EFFECT, "clientPort", "clientPort is not set: no client can connect");
            }
        }
        return new ClientPortOptions(
                port == 0 ? ClientPortOptions.NONE : port,
                host,
                settings.get(BasicKeys.CLIENT_PORT_BACKLOG));
    }

    private AuthConfig auth(TlsConfig tls) {
        boolean enforce = settings.get(AccessKeys.ENFORCE_AUTH);
        List<String> schemes = settings.get(AccessKeys.ENFORCE_SCHEMES);
        if (settings.get(SaslKeys.REQUIRED)) {
            schemes =
                    enforce
                            ? Stream.concat(schemes.stream(), Stream.of("sasl")).toList()
                            : List.of("sasl");
            enforce = true;
        }
        boolean digest = settings.get(AccessKeys.DIGEST_SCHEME);
        boolean x509 = tls.clients().isPresent() || families.hasX509Scheme();
        if (enforce) {
            checkSchemes(schemes, digest, x509);
        }
        if (settings.get(AccessKeys.SKIP_ACL)) {
            settings.warn(
                    UNSAFE, AccessKeys.SKIP_ACL, "every client may read and change everything");
        }
        new IdentityWarnings(settings).check(families.superUsers());
        return new AuthConfig(
                settings.get(AccessKeys.SKIP_ACL),
                digest,
                settings.get(AccessKeys.DIGEST_ALGORITHM),
                settings.get(AccessKeys.SUPER_DIGEST),
                families.hasEnsembleScheme(),
                families.hasKeyScheme(),
                x509,
                settings.get(TlsKeys.SUPER_USER),
                families.hasSaslScheme(),
                settings.get(SaslKeys.ANY_USER),
                SaslKeys.options(settings, families.superUsers()),
                Set.copyOf(settings.get(AccessKeys.ENSEMBLE_NAMES)),
                enforce,
                schemes,
                settings.get(AccessKeys.ALT_NAME_PATTERN));
    }

    /** An unavailable scheme would lock all clients out. ZooKeeper refuses it, too. */
    private void checkSchemes(List<String> schemes, boolean digest, boolean x509) {
        if (schemes.isEmpty()) {
            settings.problem(
                    settings.say(
                            AccessKeys.ENFORCE_AUTH,
                            "enforce.auth.schemes is not set; add a line such as"
                                    + " enforce.auth.schemes=digest"));
        }
        for (String scheme : schemes) {
            if (!isAvailable(scheme, digest, x509)) {
                settings.problem(
                        settings.say(
                                settings.has(AccessKeys.ENFORCE_SCHEMES)
                                        ? AccessKeys.ENFORCE_SCHEMES
                                        : SaslKeys.REQUIRED,
                                "scheme "
                                        + scheme
                                        + " is not available; this server has "
                                        + String.join(", ", new TreeSet<>(SCHEMES))
                                        + hint(scheme)));
            }
        }
    }

    private static String hint(String scheme) {
        return scheme.equals("sasl")
                ? "; for sasl, add"
                      + " authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
                : "";
    }

    private boolean isAvailable(String scheme, boolean digest, boolean x509) {
        return switch (scheme) {
            case "digest" -> digest;
            case "x509" -> x509;
            case "ensemble" -> families.hasEnsembleScheme();
            case "sasl" -> families.hasSaslScheme();
            default -> SCHEMES.contains(scheme);
        };
    }

    private IdentityConfig identity() {
        return new IdentityConfig(
                settings.get(EnsembleKeys.CLUSTER_NAME),
                EnsembleKeys.memberId(settings),
                settings.get(EnsembleKeys.MEMBER_NAME));
    }
}
