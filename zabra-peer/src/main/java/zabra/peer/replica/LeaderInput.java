package zabra.peer.replica;

import java.util.ArrayDeque;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.Zab;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.limits.MemoryBudget;

/**
 * Keeps what a learner reads from its leader within the memory budget. A link stops reading while
 * its messages are not reported as processed, so this class delays these reports. Replica thread
 * only.
 */
final class LeaderInput {
    private final Zab zab;
    private final ReplicaMemory memory;
    private final ArrayDeque<PeerLink> unreported = new ArrayDeque<>();

    LeaderInput(Zab zab, ReplicaMemory memory) {
        this.zab = zab;
        this.memory = memory;
    }

    /** A list of messages of this link was passed to consensus. */
    void processed(PeerLink link) {
        unreported.add(link);
        readOn();
        // Until the leader lets this server serve, it can neither log nor stop reading.
        MemoryBudget budget = memory.budget();
        long held = zab.heldBytes();
        if (held > budget.limits().workingBytes()
                && held > budget.limits().budgetBytes() - budget.storedBytes()) {
            zab.abandonRole(
                    "the leader sent more transactions during the synchronization than fit into"
                            + " memory");
        }
    }

    /** Lets the links read again, if there is room. */
    void readOn() {
        while (!unreported.isEmpty() && (zab.role() == Role.LEADING || hasRoom())) {
            unreported.remove().processed();
        }
        if (!unreported.isEmpty()) {
            zab.onNotReading(unreported.getLast());
        }
    }

    private boolean hasRoom() {
        return memory.mayReceive()
                && !(zab.isStoring()
                        && zab.heldBytes() > memory.budget().limits().workingBytes() / 4);
    }
}
