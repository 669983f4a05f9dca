package zabra.server.monitoring;

import zabra.network.client.ConnectionOptions;
import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.AdmissionLimits;
import zabra.server.config.RequestConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.SessionConfig;

/**
 * The part of the configuration that JMX can change.
 *
 * @param connectionsPerClientMax {@code maxClientCnxns}; 0 for none
 */
public record RuntimeLimits(
        int connectionsPerClientMax,
        AdmissionLimits admission,
        ConnectionThrottle.Options throttle) {
    public RuntimeLimits with(AdmissionLimits other) {
        return new RuntimeLimits(connectionsPerClientMax, other, throttle);
    }

    public RuntimeLimits with(ConnectionThrottle.Options other) {
        return new RuntimeLimits(connectionsPerClientMax, admission, other);
    }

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
    public ServerConfig putInto(ServerConfig config) {
        ConnectionOptions connections = config.connections();
        RequestConfig requests = config.requests();
        return config.withSessions(
                        new SessionConfig(
                                config.sessions().tickMillis(),
                                admission.minSessionTimeoutMillis(),
                                admission.maxSessionTimeoutMillis()))
                .withConnections(
                        new ConnectionOptions(
                                connectionsPerClientMax,
                                connections.totalMax(),
                                connections.sessionlessTimeoutMillis(),
                                connections.eventLoops(),
                                throttle))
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
