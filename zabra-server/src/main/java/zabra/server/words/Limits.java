package zabra.server.words;

import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.AdmissionLimits;

/**
 * The limits that an operator can change while a server runs. A restart forgets the changes.
 *
 * @param connectionsPerClientMax {@code maxClientCnxns}; 0 for none
 */
public record Limits(
        int connectionsPerClientMax,
        AdmissionLimits admission,
        ConnectionThrottle.Options throttle) {
    public Limits with(AdmissionLimits other) {
        return new Limits(connectionsPerClientMax, other, throttle);
    }

    public Limits with(ConnectionThrottle.Options other) {
        return new Limits(connectionsPerClientMax, admission, other);
    }
}
