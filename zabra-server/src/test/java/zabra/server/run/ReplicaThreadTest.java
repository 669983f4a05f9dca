package zabra.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.peer.replica.Replica;
import zabra.server.IdlePeer;

final class ReplicaThreadTest {
    /** Else the process would hold its ports and its data directory for ever, and serve nobody. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void canBeStoppedAfterAThreadThatHelpedItMetABug() throws Exception {
        Replica replica = IdlePeer.create().replica();
        Fatal fatal = new Fatal();
        ReplicaThread thread = new ReplicaThread(replica, fatal);
        thread.start();
        // As who helps: takes the turn while the replica thread sleeps, and never gives it back.
        while (!replica.awake()) {
            Thread.onSpinWait();
        }

        thread.failed(new IllegalStateException("met while helping"));
        thread.stop();

        assertThat(fatal.exitCode()).isCompletedWithValue(1);
    }
}
