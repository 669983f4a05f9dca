package zabra.server.views.jmx;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Supplier;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.telemetry.status.ServerVersion;

/** The beans of a server that serves clients, whatever its role, and of its tree. */
final class ServerBean {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.ENGLISH);

    private ServerBean() {}

    /** The attributes that it has in every role. */
    static Bean of(ServerStatus status, Supplier<ServerConfig> config) {
        Bean bean = new Bean("A server that clients connect to");
        String started = date(System.currentTimeMillis() - status.uptimeMillis());
        bean.with("Version", String.class, ServerVersion.CURRENT::asReference)
                .with("StartTime", String.class, () -> started)
                .with("ClientPort", String.class, () -> port(status.clientPort()))
                .with("SecureClientPort", String.class, () -> port(status.secureClientPort()))
                .with(
                        "SecureClientAddress",
                        String.class,
                        () -> config.get().tls().securePort().host());
        measuredTo(bean, status);
        configuredTo(bean, config);
        AbsentSettings.serverTo(bean);
        LimitAttributes.addTo(bean, status);
        return bean.doing("resetStatistics", status::resetStatistics)
                .doing("resetLatency", status::resetStatistics)
                .doing("resetMaxLatency", status::resetStatistics);
    }

    static String date(long millis) {
        return DATE.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    private static String port(int port) {
        return port < 0 ? "" : Integer.toString(port);
    }

    private static void measuredTo(Bean bean, ServerStatus status) {
        bean.with("AvgRequestLatency", double.class, () -> status.latency().average())
                .with("MaxRequestLatency", long.class, () -> status.latency().max())
                .with("MinRequestLatency", long.class, () -> status.latency().min())
                .with("NumAliveConnections", long.class, () -> (long) status.connectionCount())
                .with("OutstandingRequests", long.class, status::outstandingRequests)
                .with("PacketsReceived", long.class, status::packetsReceived)
                .with("PacketsSent", long.class, status::packetsSent)
                .with("DataDirSize", long.class, status::dataDirBytes)
                .with("LogDirSize", long.class, status::logDirBytes)
                .with("FsyncThresholdExceedCount", long.class, status::slowSyncs)
                .with("TxnLogElapsedSyncTime", long.class, status::lastSyncMillis)
                .with("AuthFailedCount", long.class, status::authFailedCount)
                .with("NonMTLSRemoteConnCount", long.class, () -> status.uncertified().remote())
                .with("NonMTLSLocalConnCount", long.class, () -> status.uncertified().local())
                .with(
                        "LastClientResponseSize",
                        int.class,
                        () -> (int) status.responseBytes().last())
                .with("MinClientResponseSize", int.class, () -> (int) status.responseBytes().min())
                .with("MaxClientResponseSize", int.class, () -> (int) status.responseBytes().max());
    }

    private static void configuredTo(Bean bean, Supplier<ServerConfig> config) {
        bean.with("TickTime", int.class, () -> config.get().sessions().tickMillis())
                .with("MaxCnxns", int.class, () -> config.get().connections().totalMax())
                .with("JuteMaxBufferSize", int.class, () -> config.get().requests().frameBytesMax())
                .with(
                        "LargeRequestThreshold",
                        int.class,
                        () -> config.get().requests().largeBytes())
                .with(
                        "RequestThrottleLimit",
                        int.class,
                        () -> config.get().requests().pipelineMax())
                .with(
                        "ThrottledOpWaitTime",
                        int.class,
                        () -> config.get().requests().throttledOpMillis());
    }

    /** Adds the attributes of a follower or observer. */
    static void learningTo(Bean bean, ServerStatus status, QuorumStatus member) {
        AbsentSettings.teacherTo(bean);
        bean.with("LastQueuedZxid", String.class, () -> zxid(status))
                .with(
                        "QuorumAddress",
                        String.class,
                        () -> member.self().endpoints().getFirst().quorumAddress().toString())
                .with("ElectionTimeTaken", long.class, member::electionMillis);
    }

    private static String zxid(ServerStatus status) {
        return "0x" + Long.toHexString(status.lastZxid());
    }

    /** Adds a leader's attributes. */
    static void leadingTo(Bean bean, ServerStatus status, QuorumStatus member) {
        AbsentSettings.teacherTo(bean);
        bean.with("CurrentZxid", String.class, () -> zxid(status))
                .with("ElectionTimeTaken", long.class, member::electionMillis)
                .with("LastProposalSize", int.class, () -> (int) proposals(status).last())
                .with("MinProposalSize", int.class, () -> (int) proposals(status).min())
                .with("MaxProposalSize", int.class, () -> (int) proposals(status).max())
                .giving("followerInfo", String.class, () -> learners(status, true))
                .giving("nonVotingFollowerInfo", String.class, () -> learners(status, false))
                .doing("resetProposalStatistics", status::resetStatistics);
    }

    private static ServerStatus.Sizes proposals(ServerStatus status) {
        return status.member().flatMap(QuorumStatus::proposalBytes).orElse(ServerStatus.Sizes.NONE);
    }

    private static String learners(ServerStatus status, boolean voting) {
        StringBuilder out = new StringBuilder();
        status.member()
                .ifPresent(member ->
                        member.learners().stream()
                                .filter(learner ->
                                        member.membership().isVoter(learner.sid()) == voting)
                                .forEach(learner ->
                                        out.append("server ")
                                                .append(learner.sid())
                                                .append(' ')
                                                .append(learner.remoteAddress())
                                                .append(learner.serving() ? " serving" : " syncing")
                                                .append('\n')));
        return out.toString();
    }

    static Bean tree(ServerStatus status) {
        return new Bean("The znodes")
                .with("NodeCount", int.class, status::znodeCount)
                .with("WatchCount", int.class, status::watchCount)
                .with("LastZxid", String.class, () -> "0x" + Long.toHexString(status.lastZxid()))
                .giving("countEphemerals", int.class, status::ephemeralCount)
                .giving("approximateDataSize", long.class, status::dataBytes);
    }
}
