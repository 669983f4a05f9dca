package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Session;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;

/** Scripted faults while a leader hands over. Each must work with any seed. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class HandoverScenariosTest {
    @Parameter long seed;

    @Test
    void aWatchFiresForAChangeThatArrivesInASnapshot() {
        ScriptedEnsemble ensemble = new ScriptedEnsemble(seed).serving();
        Machine late = ensemble.follower(0);
        ScriptedClient writer = ensemble.connect(ensemble.leader());
        ScriptedClient watcher = ensemble.connect(late);
        ensemble.complete(watcher.create("/watched"));
        Session session = ensemble.complete(watcher.get("/watched", true)).session();

        // The epoch ends. One follower keeps its clients, but misses the whole next epoch.
        ensemble.delay(late, QuorumMessage.AckEpoch.class);
        ensemble.complete(writer.create("/other"));
        for (int i = 0; i < ScriptedEnsemble.EPOCH_LENGTH * 5 / 2; i++) {
            ensemble.complete(writer.set("/other"));
        }
        ensemble.complete(writer.set("/watched"));
        ensemble.release();

        ensemble.await("the watch fires", () -> session.watches().isEmpty());
        assertThat(ensemble.branches()).containsKey(RareBranch.TREE_REPLACED_WHILE_HOLDING);
    }

    @Test
    void aWriteBehindAnUnansweredSyncIsAppliedOnce() {
        ScriptedEnsemble ensemble =
                new ScriptedEnsemble(seed) {
                    @Override
                    void sending(Tampered link, QuorumMessage message) {
                        // This leader hands over before it answers the sync.
                        if (!(message instanceof QuorumMessage.Sync)) {
                            super.sending(link, message);
                        }
                    }
                }.serving();
        Machine old = ensemble.leader();
        ScriptedClient client = ensemble.connect(ensemble.follower(0));
        ensemble.complete(client.create("/a"));
        client.sync("/a");
        client.set("/a");
        ensemble.run(200);

        old.stop();
        ensemble.await("the old leader stops", () -> !old.isUp());
        ScriptedClient reader = ensemble.serving().connect(ensemble.leader());
        assertThat(ensemble.complete(reader.get("/a", false)).stat().version()).isOne();
        assertThat(ensemble.branches()).containsKey(RareBranch.SYNC_ANSWERED_BY_LATER_WRITE);
    }

    @Test
    void aLeaderWithoutZxidsDoesNotTakeItsSuccessorsEpoch() {
        ScriptedEnsemble ensemble = new ScriptedEnsemble(seed).serving();
        Machine old = ensemble.leader();
        ScriptedClient writer = ensemble.connect(old);
        ensemble.complete(writer.create("/a"));

        // The successor's answer is late. The other follower commits the rest of the epoch.
        ensemble.machines().forEach(each -> ensemble.delay(each, QuorumMessage.Prepared.class));
        old.stop();
        ensemble.await(
                "the successor has stored its epoch",
                () -> !ensemble.sent(QuorumMessage.Prepared.class).isEmpty());
        for (int i = 0; i < ScriptedEnsemble.EPOCH_LENGTH; i++) {
            writer.set("/a");
        }
        ensemble.await("the old leader stops", () -> !old.isUp());

        assertThat(ensemble.sent(QuorumMessage.HandOver.class))
                .as("handovers of %s to itself", old.name())
                .noneMatch(message -> old.name().equals("s" + message.successor()));
        assertThat(ensemble.branches()).containsKey(RareBranch.NEXT_EPOCH_RESERVED);
        ensemble.serving().complete(ensemble.connect(ensemble.leader()).set("/a"));
    }
}
