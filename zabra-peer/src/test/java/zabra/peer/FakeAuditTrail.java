package zabra.peer;

import java.util.List;
import java.util.function.Consumer;
import zabra.peer.port.AuditTrail;
import zabra.protocol.Id;
import zabra.tree.prepare.AskedChange;

/** Passes on each entry of the audit log, in words. */
public class FakeAuditTrail implements AuditTrail {
    private final Consumer<String> entries;

    public FakeAuditTrail(Consumer<String> entries) {
        this.entries = entries;
    }

    @Override
    public boolean isKept() {
        return true;
    }

    @Override
    public void changed(
            long sessionId, List<Id> identities, String address, AskedChange change, boolean done) {
        entries.accept(change.operation() + " " + change.path() + (done ? "" : " failed"));
    }

    @Override
    public void expired(long sessionId, String path) {
        entries.accept("expired " + path);
    }

    @Override
    public void scaled() {
        entries.accept("scaled");
    }
}
