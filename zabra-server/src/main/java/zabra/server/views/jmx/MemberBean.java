package zabra.server.views.jmx;

import java.util.function.Supplier;
import zabra.consensus.quorum.Member;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/** The beans of an ensemble and of its servers, as one of them sees them. */
final class MemberBean {
    private MemberBean() {}

    /** The ensemble. */
    static Bean ensemble(String name, QuorumStatus member, Supplier<ServerConfig> server) {
        EnsembleConfig config = server.get().ensemble().orElseThrow();
        return new Bean("An ensemble")
                .with("Name", String.class, () -> name)
                .with("QuorumSize", int.class, member::voterCount)
                .with("InitLimit", int.class, config::initLimit)
                .with("SyncLimit", int.class, config::syncLimit)
                .with("ObserverElectionDelayMS", int.class, () -> 0)
                .with("SslQuorum", boolean.class, () -> config.ports().tls().isPresent())
                .with(
                        "PortUnification",
                        boolean.class,
                        () ->
                                server.get()
                                        .ensemble()
                                        .flatMap(own -> own.ports().tls())
                                        .map(tls -> tls.accepts().takesPlain())
                                        .orElse(false))
                .with("DigestEnabled", boolean.class, () -> server.get().tree().tree().digest());
    }

    /** The bean of one member. */
    static Bean server(String name, Member server, QuorumStatus member) {
        Member.Endpoint endpoint = server.endpoints().getFirst();
        return new Bean("A server of an ensemble")
                .with("Name", String.class, () -> name)
                .with("LearnerType", String.class, () -> server.role().name())
                .with("QuorumAddress", String.class, () -> endpoint.quorumAddress().toString())
                .with("ElectionAddress", String.class, () -> endpoint.electionAddress().toString())
                .with(
                        "ClientAddress",
                        String.class,
                        () -> server.client().map(PeerAddress::toString).orElse(""))
                .with("Leader", boolean.class, () -> member.leaderId() == server.sid());
    }

    /** Adds the attributes of the local server. */
    static void selfTo(
            Bean bean,
            ServerStatus status,
            QuorumStatus member,
            Supplier<ServerConfig> present,
            String started) {
        ServerConfig config = present.get();
        EnsembleConfig ensemble = config.ensemble().orElseThrow();
        bean.with("State", String.class, () -> member.peerState().split(" ", 2)[0])
                .with("ConfigVersion", long.class, () -> member.membership().version())
                .with("QuorumSystemInfo", String.class, () -> member.membership().text())
                .with(
                        "PartOfEnsemble",
                        boolean.class,
                        () -> member.membership().members().containsKey(status.serverId()))
                .with("ElectionType", int.class, () -> 3)
                .with("InitLimit", int.class, ensemble::initLimit)
                .with("SyncLimit", int.class, ensemble::syncLimit)
                .with("TickTime", int.class, () -> config.sessions().tickMillis())
                .with(
                        "Tick",
                        int.class,
                        () -> (int) (status.uptimeMillis() / config.sessions().tickMillis()))
                .with("MaxCnxns", int.class, () -> present.get().connections().totalMax())
                .with("StartTime", String.class, () -> started);
        LimitAttributes.clientsTo(bean, status);
    }
}
