package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.protocol.ErrorCode;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;

/** A client moves to another server while a limit of its tenant applies. */
final class LimitScenariosTest {
    private static final int SESSION_MILLIS = 20_000;

    private final ScriptedEnsemble ensemble = new ScriptedEnsemble(1).serving();
    private final Machine leader = ensemble.leader();
    private final Machine follower = ensemble.follower(0);
    private final ScriptedClient admin = ensemble.connect(leader);

    @Test
    void aClientThatMovesTwiceWhileItsWatchesWaitForALimitGetsItsEvent() {
        ensemble.complete(admin.create("/a"));
        ensemble.complete(admin.createLimits("slow path=/ requests=1"));
        ScriptedClient watcher = ensemble.connect(leader);
        ScriptedClient busy = ensemble.connect(follower);
        ensemble.complete(watcher.get("/a", true));
        watcher.leave();
        ensemble.complete(admin.set("/a"));
        for (int i = 0; i < 20; i++) {
            busy.get("/a", false);
        }
        ensemble.run(100);
        ensemble.move(watcher, follower, SESSION_MILLIS);
        ensemble.run(300);
        ensemble.move(watcher, leader, SESSION_MILLIS);

        // The rules check that the event precedes this reply.
        ensemble.complete(watcher.get("/a", false));
    }

    @Test
    void aRefusalOnANewConnectionFollowsTheWritesOfTheOldOne() {
        ensemble.complete(admin.create("/a"));
        ensemble.complete(admin.createLimits("none path=/ ephemerals=0"));
        ScriptedClient client = ensemble.connect(leader);
        ensemble.machines().forEach(machine -> machine.hangDisk(1_000_000));
        client.set("/a");
        ensemble.run(10);
        ensemble.move(client, follower, SESSION_MILLIS);
        Operation refused = client.createEphemeral("/lock");
        ensemble.run(3_000);

        assertThat(refused.error()).isEqualTo(ErrorCode.SYSTEMERROR.code());
        assertThat(refused.zxid()).isEqualTo(follower.tree().lastZxid());
    }

    @Test
    void theWaitingRequestsOfAClosedSocketDoNotKeepItsSession() {
        ensemble.complete(admin.create("/a"));
        ensemble.complete(admin.createLimits("slow path=/a requests=1"));
        // The socket of some clients is reset at once, so one client would not be enough.
        for (int i = 0; i < 5; i++) {
            ScriptedClient client = ensemble.connect(follower, SESSION_MILLIS);
            ensemble.complete(client.createEphemeral("/lock" + i));
            for (int write = 0; write < 100; write++) {
                client.set("/a");
            }
            ensemble.run(100);
            client.walkAway();
        }
        ensemble.run(2 * SESSION_MILLIS);

        for (int i = 0; i < 5; i++) {
            ensemble.complete(admin.createEphemeral("/lock" + i));
        }
    }
}
