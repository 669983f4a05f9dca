package zabra.simulator.machine;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DataWriters;
import zabra.peer.durable.RecoveredState;
import zabra.peer.durable.StartHost;
import zabra.peer.durable.StartOutcome;
import zabra.peer.durable.Startup;
import zabra.protocol.Zxid;
import zabra.simulator.check.Violation;
import zabra.storage.Recovery;
import zabra.storage.StorageException;
import zabra.tree.DataTree;

/**
 * Runs the server's {@link Startup} on a simulated machine, and tells the checks what it has found.
 * A trial comes first, and must predict the outcome.
 */
final class SimulatedStart implements StartHost {

    static final String RULE = "the trial predicts the start";

    private final Machine machine;
    private final Supplier<DataTree> trees;
    private ReplayedLog loaded;

    SimulatedStart(Machine machine, Supplier<DataTree> trees) {
        this.machine = machine;
        this.trees = trees;
    }

    /**
     * @throws StorageException if the server refuses its files
     */
    StartOutcome.Starts run(DataWriters files, Consumer<DataTree> laterSnapshot)
            throws IOException {
        String predicted = summary(machine.trial());
        StartOutcome outcome = Startup.run(files, laterSnapshot);
        machine.checks().counts().checked(RULE);
        if (!predicted.equals(summary(outcome))) {
            throw new Violation(
                    RULE,
                    "%s: the trial says %s, and the start %s"
                            .formatted(machine.name(), predicted, summary(outcome)));
        }
        return switch (outcome) {
            case StartOutcome.Refuses(StorageException problem) -> throw problem;
            case StartOutcome.Abstains abstains -> abstained(abstains);
            case StartOutcome.HasData data -> recovered(data);
        };
    }

    private static String summary(StartOutcome outcome) {
        return switch (outcome) {
            case StartOutcome.Refuses(StorageException problem) ->
                    "refuses: " + problem.getMessage();
            case StartOutcome.Starts starts ->
                    "%s %s, digest %x, dropped a copy: %s, %s"
                            .formatted(
                                    starts.getClass().getSimpleName(),
                                    Zxid.toString(starts.recovered().lastZxid()),
                                    starts.tree().digest(),
                                    starts.droppedCopy(),
                                    starts.member());
        };
    }

    private StartOutcome.Starts abstained(StartOutcome.Abstains outcome) {
        if (outcome.problem().isPresent()) {
            if (!machine.corruption().explainsDamage()) {
                throw outcome.problem().get();
            }
            machine.trace("is damaged: " + outcome.problem().get().problem());
        }
        machine.corruption().filesLost();
        ZabState state = outcome.member().orElseThrow().state();
        machine.checks().damaged(machine.name(), state.acceptedEpoch(), state.currentEpoch());
        if (state.lastLogged() > 0) {
            machine.checks().wentOnFrom(machine.name(), state.lastLogged());
        }
        return outcome;
    }

    private StartOutcome.Starts recovered(StartOutcome.HasData outcome) {
        boolean alone = outcome.member().isEmpty();
        machine.checks()
                .recovered(
                        machine.name(),
                        Math.max(0, outcome.recovered().snapshotZxid()),
                        loaded.log(),
                        alone ? -1 : machine.acceptedEpoch(),
                        alone ? -1 : machine.currentEpoch());
        machine.corruption().repaired();
        return outcome;
    }

    @Override
    public DataTree emptyTree() {
        return trees.get();
    }

    @Override
    public Recovery.Recovered load(Recovery recovery, RecoveredState state) throws IOException {
        loaded = new ReplayedLog(state);
        return recovery.recover(loaded);
    }

    @Override
    public void digestDiffers(String message) {
        throw new Violation("digest after recovery", machine.name() + ": " + message);
    }

    @Override
    public void warn(String message) {
        machine.trace(message);
        if (message.contains("has deleted")) {
            machine.sizes().madeRoom();
        }
        if (message.contains("has deleted") || message.contains("has replaced its snapshots")) {
            machine.checks().purged(machine.files().oldestSnapshot());
        }
    }
}
