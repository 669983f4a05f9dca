package zabra.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;
import zabra.peer.port.Clock;

final class LeaseGateTest implements Clock {
    private long millis;

    @Override
    public long wallMillis() {
        return millis;
    }

    @Override
    public long monotonicMillis() {
        return millis;
    }

    @Test
    void outputStaysIfTheLeaseHasEndedWhileItWasMade() {
        ClientLease lease = new ClientLease(0);
        lease.renew(0);
        Waits waits = new Waits();
        LeaseGate gate = new LeaseGate(lease, this, null, waits, () -> {});
        gate.setSessionTimeout(3000);
        ClientHandle connection = new ClientHandle(null, null);
        assertThat(gate.isOpen(connection)).isTrue();
        millis = 1001;
        assertThat(gate.isOpen(connection)).isFalse();
        assertThat(waits.with(0)).containsExactly(WaitReason.LEASE);
    }
}
