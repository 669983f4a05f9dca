package zabra.server.selfcheck.metrics;

import zabra.network.client.ConnectionOptions;
import zabra.peer.limits.AdmissionLimits;
import zabra.server.config.RequestConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.SessionConfig;
import zabra.server.telemetry.status.RuntimeLimits;

/** Finds and replaces the {@link RuntimeLimits} of a configuration. */
public final class ConfiguredLimits {
    private ConfiguredLimits() {}

    public static RuntimeLimits of(ServerConfig config) {
        return new RuntimeLimits(
                config.connections().perClientMax(),
                new AdmissionLimits(
                        config.sessions().timeoutMillisMin(),
                        config.sessions().timeoutMillisMax(),
                        config.requests().largeBytesMax()),
                config.connections().throttle());
    }

    /** A copy of the configuration with these limits. */
    public static ServerConfig put(RuntimeLimits limits, ServerConfig config) {
        AdmissionLimits admission = limits.admission();
        ConnectionOptions connections = config.connections();
        RequestConfig requests = config.requests();
        return config.withSessions(
                        new SessionConfig(
                                config.sessions().tickMillis(),
                                admission.minSessionTimeoutMillis(),
                                admission.maxSessionTimeoutMillis()))
                .withConnections(
                        new ConnectionOptions(
                                limits.connectionsPerClientMax(),
                                connections.totalMax(),
                                connections.sessionlessTimeoutMillis(),
                                connections.eventLoops(),
                                limits.throttle()))
                .withRequests(
                        new RequestConfig(
                                requests.frameBytesMax(),
                                requests.recordBytesExtra(),
                                requests.outstandingMax(),
                                requests.pipelineMax(),
                                requests.throttledOpMillis(),
                                requests.largeBytes(),
                                (int) admission.largeRequestMaxBytes(),
                                requests.memory(),
                                requests.extensions()));
    }
}
