package zabra.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.network.client.ClientPortOptions;
import zabra.network.client.ConnectionOptions;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.tls.TlsOptions;

/**
 * The complete configuration of a server.
 *
 * @param dirs where its files are
 * @param clientPort where clients connect
 * @param tls where and how they connect by TLS
 * @param sessions time unit and the range of session timeouts
 * @param storage transaction log and snapshots
 * @param tree switches of the replicated state
 * @param connections limits per client and in total
 * @param requests limits of what is in flight
 * @param auth who may connect and who is super
 * @param words which four-letter words are answered
 * @param reaper removal of container and TTL znodes
 * @param purge removal of old snapshots and logs
 * @param http the health, metrics and admin ports
 * @param monitor the audit log and pause monitor
 * @param identity the expected owner of the data directory
 * @param ensemble the ensemble it is a member of; empty for a standalone server
 * @param origin the file and the keys that the other components come from
 */
public record ServerConfig(
        DataDirs dirs,
        ClientPortOptions clientPort,
        TlsConfig tls,
        SessionConfig sessions,
        StorageConfig storage,
        TreeConfig tree,
        ConnectionOptions connections,
        RequestConfig requests,
        AuthConfig auth,
        WordsConfig words,
        ReaperConfig reaper,
        PurgeConfig purge,
        HttpConfig http,
        MonitorConfig monitor,
        IdentityConfig identity,
        Optional<EnsembleConfig> ensemble,
        ConfigOrigin origin) {

    /**
     * A standalone server with every default.
     *
     * @param port the client port; 0 for any free one
     */
    public static ServerConfig standalone(Path dataDir, int port) {
        return new ServerConfig(
                new DataDirs(dataDir, dataDir, true),
                new ClientPortOptions(port, "", -1),
                TlsConfig.OFF,
                SessionConfig.DEFAULT,
                StorageConfig.DEFAULT,
                TreeConfig.DEFAULT,
                ConnectionOptions.DEFAULT,
                RequestConfig.DEFAULT,
                AuthConfig.DEFAULT,
                WordsConfig.DEFAULT,
                ReaperConfig.DEFAULT,
                PurgeConfig.DEFAULT,
                HttpConfig.DEFAULT,
                MonitorConfig.DEFAULT,
                IdentityConfig.DEFAULT,
                Optional.empty(),
                ConfigOrigin.NONE);
    }

    public ServerConfig withClientPort(ClientPortOptions changed) {
        return with(changed, ensemble).withOrigin(origin.withClientPort(changed));
    }

    /** The options of each kind of TLS port. */
    public List<TlsOptions> tlsPorts() {
        return Stream.of(
                        tls.clients(),
                        ensemble.flatMap(member -> member.ports().tls())
                                .map(QuorumTlsOptions::options),
                        tls.readers(),
                        http.secureMetrics().map(HttpConfig.SecurePort::tls),
                        http.admin().tls())
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Whether the server deletes no old snapshots and logs, even on a full disk. True only if
     * somebody has set the interval to 0.
     */
    public boolean isPurgeOff() {
        return purge.interval().isZero() && origin.hasPurgeInterval();
    }

    public ServerConfig withSessions(SessionConfig changed) {
        return with(changed, ensemble);
    }

    public ServerConfig withConnections(ConnectionOptions changed) {
        return with(changed, ensemble);
    }

    public ServerConfig withRequests(RequestConfig changed) {
        return with(changed, ensemble);
    }

    public ServerConfig withWords(WordsConfig changed) {
        return with(changed, ensemble);
    }

    public ServerConfig withHttp(HttpConfig changed) {
        return with(changed, ensemble);
    }

    public ServerConfig withEnsemble(Optional<EnsembleConfig> changed) {
        return with(dirs, changed);
    }

    ServerConfig withOrigin(ConfigOrigin changed) {
        return with(changed, ensemble);
    }

    /** A copy with the part of that type replaced. Each part has a type of its own. */
    private ServerConfig with(Object part, Optional<EnsembleConfig> member) {
        Objects.requireNonNull(part);
        return new ServerConfig(
                dirs,
                part instanceof ClientPortOptions other ? other : clientPort,
                tls,
                part instanceof SessionConfig other ? other : sessions,
                storage,
                tree,
                part instanceof ConnectionOptions other ? other : connections,
                part instanceof RequestConfig other ? other : requests,
                auth,
                part instanceof WordsConfig other ? other : words,
                reaper,
                purge,
                part instanceof HttpConfig other ? other : http,
                monitor,
                identity,
                member,
                part instanceof ConfigOrigin other ? other : origin);
    }
}
