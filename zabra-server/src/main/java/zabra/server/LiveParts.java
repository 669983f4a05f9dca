package zabra.server;

import java.util.Optional;
import zabra.network.client.ClientListener;
import zabra.peer.Peer;
import zabra.peer.limits.MemoryLimits;
import zabra.server.config.ServerConfig;
import zabra.server.data.ServerStorage;
import zabra.server.serving.ensemble.EnsembleMember;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.serving.ports.HttpPorts;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartInputs;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/**
 * Passes changed settings to the parts that keep their own copies. The other parts ask {@link
 * PresentSettings}.
 */
record LiveParts(
        ServerEnvironment environment,
        Peer peer,
        ClientListener listener,
        X509AuthProvider x509,
        ServerStorage storage,
        ClientPorts ports,
        HttpPorts pages,
        Optional<EnsembleMember> member) {

    void apply(StartInputs next) {
        ServerConfig config = next.config();
        MemoryLimits memory = PeerLimits.memory(config, environment);
        listener.change(config.connections(), next.logins().clients().orElse(null));
        peer.change(
                PeerLimits.of(config, memory), PeerLimits.prepare(config, memory).txnBytesMax());
        peer.connections().setAdministrators(config.monitor().administrators());
        x509.setSuperUser(config.auth().x509SuperUser());
        if (peer.acls().provider(DigestAuthProvider.SCHEME) instanceof DigestAuthProvider digest) {
            digest.setSuperDigest(config.auth().superDigest());
        }
        storage.changePurge(config);
        ports.change(config.tls());
        pages.change(config);
        config.ensemble()
                .ifPresent(own -> {
                    peer.replica().member().setPreference(own.preference());
                    member.orElseThrow()
                            .change(config, next.logins().servers(), next.futureMembers());
                });
    }
}
