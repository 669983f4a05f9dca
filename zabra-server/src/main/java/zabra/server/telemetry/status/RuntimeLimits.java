package zabra.server.telemetry.status;

import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.AdmissionLimits;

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
}
