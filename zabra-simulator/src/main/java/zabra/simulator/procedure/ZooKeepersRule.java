package zabra.simulator.procedure;

import java.io.IOException;
import java.util.Optional;
import zabra.consensus.zab.Autocreate;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DataWriters;
import zabra.peer.durable.StartOutcome;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.Tampering;
import zabra.storage.Recovery;

/** An empty voter votes at once, and no ensemble has an id. The server is the one that ships. */
final class ZooKeepersRule implements Tampering {
    /** With this value a start keeps all that it finds, also a tree without a client's znode. */
    static void configure(Machine machine) {
        machine.setAutocreate(Autocreate.FALSE);
        machine.writeNoId();
    }

    @Override
    public StartOutcome.Starts started(StartOutcome.Starts found, DataWriters files)
            throws IOException {
        if (!(found instanceof StartOutcome.Abstains empty) || empty.problem().isPresent()) {
            return found;
        }
        files.snapshots().admit(empty.tree().image());
        StartOutcome.Member member = empty.member().orElseThrow();
        ZabState waiting = member.state();
        ZabState voting =
                new ZabState(
                        0,
                        0,
                        waiting.acceptedEpoch(),
                        waiting.currentEpoch(),
                        Autocreate.TRUE,
                        waiting.proposed(),
                        waiting.exclusion(),
                        Optional.empty(),
                        0);
        return new StartOutcome.HasData(
                empty.tree(),
                new Recovery.Recovered(0, 0, 0),
                Optional.of(new StartOutcome.Member(member.memberships(), voting)),
                empty.droppedCopy(),
                Optional.empty());
    }
}
