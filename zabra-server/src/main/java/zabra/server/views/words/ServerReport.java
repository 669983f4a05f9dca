package zabra.server.views.words;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.limits.AdmissionLimits;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.JvmEnvironment;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.RuntimeLimits;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.telemetry.status.ServerVersion;

/**
 * The words about the server as a whole: {@code srvr}, {@code stat}, {@code conf}, {@code dirs}.
 */
final class ServerReport {
    private ServerReport() {}

    static String srvr(ServerStatus status) {
        StringBuilder out = new StringBuilder(300);
        versionTo(out, status);
        summaryTo(out, status);
        return out.toString();
    }

    static String stat(ServerStatus status) {
        StringBuilder out = new StringBuilder(1000);
        versionTo(out, status);
        out.append("Clients:\n");
        ConnectionReport.briefTo(out, status.connections());
        out.append('\n');
        summaryTo(out, status);
        return out.toString();
    }

    private static void versionTo(StringBuilder out, ServerStatus status) {
        out.append("Zookeeper version: ").append(ServerVersion.CURRENT.asReference()).append('\n');
        if (status.isReadOnly()) {
            out.append("READ-ONLY mode; serving only read-only clients\n");
        }
    }

    private static void summaryTo(StringBuilder out, ServerStatus status) {
        ServerStatus.Latency latency = status.latency();
        out.append("Latency min/avg/max: ").append(latency.min());
        out.append('/').append(decimal(latency.average()));
        out.append('/').append(latency.max()).append('\n');
        out.append("Received: ").append(status.packetsReceived()).append('\n');
        out.append("Sent: ").append(status.packetsSent()).append('\n');
        out.append("Connections: ").append(status.connectionCount()).append('\n');
        out.append("Outstanding: ").append(status.outstandingRequests()).append('\n');
        out.append("Zxid: 0x").append(Long.toHexString(status.lastZxid())).append('\n');
        out.append("Mode: ").append(status.mode()).append('\n');
        out.append("Node count: ").append(status.znodeCount()).append('\n');
        status.member()
                .flatMap(QuorumStatus::proposalBytes)
                .ifPresent(sizes -> {
                    out.append("Proposal sizes last/min/max: ").append(sizes.last());
                    out.append('/').append(sizes.min());
                    out.append('/').append(sizes.max()).append('\n');
                });
    }

    static String conf(ServerStatus status, ServerConfig config) {
        StringBuilder out = new StringBuilder(400);
        out.append("clientPort=").append(status.clientPort()).append('\n');
        out.append("secureClientPort=").append(status.secureClientPort()).append('\n');
        out.append("dataDir=").append(config.dirs().snapshotFiles().toAbsolutePath()).append('\n');
        out.append("dataDirSize=").append(status.dataDirBytes()).append('\n');
        out.append("dataLogDir=").append(config.dirs().logFiles().toAbsolutePath()).append('\n');
        out.append("dataLogSize=").append(status.logDirBytes()).append('\n');
        out.append("tickTime=").append(config.sessions().tickMillis()).append('\n');
        RuntimeLimits limits = status.limits();
        AdmissionLimits admission = limits.admission();
        out.append("maxClientCnxns=").append(limits.connectionsPerClientMax()).append('\n');
        out.append("minSessionTimeout=").append(admission.minSessionTimeoutMillis()).append('\n');
        out.append("maxSessionTimeout=").append(admission.maxSessionTimeoutMillis()).append('\n');
        out.append("clientPortListenBacklog=").append(config.clientPort().backlog()).append('\n');
        out.append("serverId=").append(status.serverId()).append('\n');
        config.ensemble()
                .ifPresent(ensemble ->
                        memberTo(out, ensemble, status.member().orElseThrow().membership()));
        return out.toString();
    }

    /** Ends without a newline, as ZooKeeper's answer does. */
    private static void memberTo(
            StringBuilder out, EnsembleConfig ensemble, Membership membership) {
        List<Member.Endpoint> endpoints = ensemble.self().endpoints();
        out.append("initLimit=").append(ensemble.initLimit()).append('\n');
        out.append("syncLimit=").append(ensemble.syncLimit()).append('\n');
        out.append("electionAlg=3\n");
        out.append("electionPort=").append(joined(endpoints, Member.Endpoint::electionPort));
        out.append("\nquorumPort=").append(joined(endpoints, Member.Endpoint::quorumPort));
        out.append("\npeerType=").append(membership.isVoter(ensemble.sid()) ? 0 : 1);
        out.append("\nmembership: \n").append(membership.text());
    }

    private static String joined(
            List<Member.Endpoint> endpoints, ToIntFunction<Member.Endpoint> port) {
        return endpoints.stream()
                .map(endpoint -> Integer.toString(port.applyAsInt(endpoint)))
                .collect(Collectors.joining("|"));
    }

    static String envi(ServerStatus status) {
        StringBuilder out = new StringBuilder(2000).append("Environment:\n");
        JvmEnvironment.environment(status)
                .forEach((key, value) -> out.append(key).append('=').append(value).append('\n'));
        return out.toString();
    }

    static String dirs(ServerStatus status) {
        return "datadir_size: "
                + status.dataDirBytes()
                + "\nlogdir_size: "
                + status.logDirBytes()
                + "\n";
    }

    /** Up to four places, at least one, never an exponent: {@code 0.0}, {@code 1.1131}. */
    static String decimal(double value) {
        // A server that has just started reports 0, and BigDecimal takes long to load.
        if (value == 0 || !Double.isFinite(value)) {
            return "0.0";
        }
        BigDecimal rounded =
                BigDecimal.valueOf(value).setScale(4, RoundingMode.HALF_UP).stripTrailingZeros();
        return (rounded.scale() < 1 ? rounded.setScale(1) : rounded).toPlainString();
    }
}
