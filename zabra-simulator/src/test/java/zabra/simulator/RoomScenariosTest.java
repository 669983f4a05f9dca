package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.ServerThread;
import zabra.simulator.machine.Volumes;
import zabra.simulator.machine.Volumes.Purge;
import zabra.storage.SimulatedDisk;

/**
 * Servers on small disks. The rules of the simulator fail a scenario in which a server stops for
 * lack of room, waits for a lock for ever, or loses a write.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3})
final class RoomScenariosTest {

    private static final int VALUE_BYTES = 50_000;
    private static final int ROOM_BYTES = 40 * VALUE_BYTES;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private ScriptedClient client;

    private static Volumes small(Purge purge, boolean sizesLogs) {
        return new Volumes(purge, 3, sizesLogs, ROOM_BYTES, 0, VALUE_BYTES);
    }

    private void start(Volumes volumes) {
        ensemble = new ScriptedEnsemble(seed);
        ensemble.machines().forEach(Machine::calm);
        ensemble.machines().forEach(machine -> machine.setVolumes(volumes));
        client = ensemble.serving().connect(ensemble.leader());
        ensemble.complete(client.create("/busy"));
    }

    /** The epochs of a scripted ensemble are short, and a write may fail at the end of each. */
    private void write(int count) {
        for (int i = 0; i < count && ensemble.leader().isUp(); i++) {
            if (!client.isConnected()) {
                client = ensemble.serving().connect(ensemble.leader());
            }
            Operation write = client.set("/busy", VALUE_BYTES);
            ensemble.await("the write ends", () -> !write.isOpen());
        }
    }

    private void assertAllServeWithoutRestart() {
        ensemble.serving().run(1_000);
        assertThat(ensemble.machines()).allMatch(each -> each.isServing() && each.starts() == 1);
    }

    private static List<String> files(Machine machine, String prefix) {
        SimulatedDisk disk = prefix.equals("log.") ? machine.logDisk() : machine.disk();
        return disk.list().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    private static long usedBytes(SimulatedDisk disk) {
        return disk.list().stream().mapToLong(disk::usedBytes).sum();
    }

    @Test
    void oneBusyZnodeWritesSeveralDisksFull() {
        start(small(Purge.UNSET, true));

        write(150);

        assertAllServeWithoutRestart();
    }

    /** Writes that outrun the snapshots can cost retained snapshots. These writes do not. */
    @Test
    void aFullDiskKeepsTheRetainedSnapshots() {
        start(small(Purge.UNSET, true));
        for (int i = 0; i < 90; i++) {
            write(1);
            ensemble.run(100);
            if (i >= 30) {
                assertThat(ensemble.machines())
                        .allSatisfy(
                                each -> assertThat(files(each, "snapshot.")).hasSizeGreaterThan(2));
            }
        }
    }

    @Test
    void aLogWhoseLimitIsLargerThanItsDiskGetsASnapshot() {
        start(small(Purge.UNSET, false));

        write(150);

        assertAllServeWithoutRestart();
    }

    @Test
    void theLogWaitsForASnapshotThreadThatStalls() {
        start(small(Purge.UNSET, true));
        ensemble.machines().forEach(each -> each.stall(ServerThread.SNAPSHOT, 0, 1_500_000));

        write(100);

        assertAllServeWithoutRestart();
    }

    /** The writer of the state must delete files while the log thread waits for that writer. */
    @Test
    void aFollowerCopiesTheTreeOnANearlyFullDisk() {
        start(small(Purge.UNSET, true));
        Machine follower = ensemble.follower(0);
        while (files(follower, "snapshot.").size() <= 3) {
            write(1);
            ensemble.run(200);
        }
        follower.kill();
        write(20);

        follower.disk().setCapacity(usedBytes(follower.disk()) + VALUE_BYTES / 2);
        ensemble.delay(follower, QuorumMessage.AckEpoch.class);

        ensemble.start(follower);
        ensemble.run(400);
        follower.stall(ServerThread.SYNC_WRITER, 0, 8_000_000);
        ensemble.release();

        ensemble.await("the follower serves", follower::isServing);
        assertThat(ensemble.branches()).containsKey(RareBranch.SNAPSHOT_SYNC);
        assertThat(follower.starts()).isEqualTo(2);
    }

    /**
     * The tree is large, so the leader sends its log. That log is longer than the log disk of a
     * follower that holds its clients.
     */
    @Test
    void aFollowerTakesSnapshotsWhileItCatchesUp() {
        ensemble = new ScriptedEnsemble(seed);
        Machine follower =
                ensemble.machines().stream()
                        .filter(Machine::hasTwoDirectories)
                        .findFirst()
                        .orElseThrow();

        follower.setVolumes(new Volumes(Purge.UNSET, 3, true, 20 * VALUE_BYTES, 0, VALUE_BYTES));
        ensemble.machines().forEach(Machine::calm);
        client = ensemble.serving().connect(ensemble.leader());
        ensemble.complete(client.create("/busy"));
        for (int i = 0; i < 25; i++) {
            ensemble.complete(client.create("/large-" + i));
            ensemble.complete(client.set("/large-" + i, 4 * VALUE_BYTES));
            ensemble.run(200);
        }
        var _ = ensemble.connect(follower);
        ensemble.machines().forEach(each -> ensemble.cut(each, follower));
        write(30);
        Machine next = ensemble.follower(ensemble.follower(0) == follower ? 1 : 0);
        var _ = ensemble.leader().moveLeader(next.sid());
        ensemble.await("another epoch begins", next::isLeading);

        ensemble.network().mendAll();
        ensemble.run(3_000);

        assertAllServeWithoutRestart();
    }

    /** Each time, the old leader comes back with a write that no other server has. */
    @Test
    void savedCopiesTakeTheRoomOfOldSnapshots() {
        start(small(Purge.UNSET, true));
        for (int i = 0; i < 6; i++) {
            ensemble.complete(client.create("/large-" + i));
            ensemble.complete(client.set("/large-" + i, VALUE_BYTES + i));
        }
        Machine old = ensemble.leader();
        for (int copies = 1; copies <= 2; copies++) {
            old.disk().heal();
            var _ = ensemble.leader().moveLeader(old.sid());
            ensemble.await("the old leader leads again", old::isLeading);
            client = ensemble.serving().connect(old);
            write(70);
            ensemble.run(1_000);
            Machine[] others = {ensemble.follower(0), ensemble.follower(1)};
            Stream.of(others).forEach(each -> ensemble.delay(each, QuorumMessage.Proposal.class));
            var _ = client.create("/dropped-" + copies);
            ensemble.run(100);
            ensemble.killAll();
            // That is enough for the log, and too little for a copy.
            old.disk().setCapacity(usedBytes(old.disk()) + 4 * VALUE_BYTES);
            ensemble.start(others);
            ensemble.complete(ensemble.serving().connect(others[0]).create("/kept-" + copies));

            ensemble.start(old);

            ensemble.await("the old leader follows", old::isServing);
            ensemble.run(1_000);
            assertThat(files(old, "replaced-")).hasSize(copies);
            assertThat(files(old, "replacing-")).isEmpty();
        }
    }

    /** Each start begins a log file, and no snapshot is due. */
    @Test
    void restartsDoNotUseUpTheInodes() {
        start(new Volumes(Purge.UNSET, 3, true, 100L * ROOM_BYTES, 2, VALUE_BYTES));
        Machine follower = ensemble.follower(0);
        for (int restart = 0; restart < 16; restart++) {
            follower.kill();
            ensemble.start(follower);
            ensemble.serving();
            write(1);
            ensemble.run(200);
        }

        assertThat(follower.isServing()).isTrue();
        assertThat(files(follower, "log.")).hasSizeLessThan(16);
    }

    /** A server that deletes nothing stops at last, because each start begins a log file. */
    @Test
    void aServerComesBackWhoseLogsHaveUsedUpTheInodes() {
        start(new Volumes(Purge.OFF, 3, true, 100L * ROOM_BYTES, 2, VALUE_BYTES));
        Machine follower = ensemble.follower(0);
        while (follower.isUp()) {
            follower.kill();
            ensemble.start(follower);
            ensemble.serving();
            write(1);
            ensemble.run(200);
        }
        // In one directory, the snapshot needs one more inode.
        int spareFiles = follower.hasTwoDirectories() ? 2 : 3;
        follower.setVolumes(
                new Volumes(Purge.UNSET, 3, true, 100L * ROOM_BYTES, spareFiles, VALUE_BYTES));

        ensemble.start(follower);
        write(3);

        assertThat(ensemble.serving().machines()).allMatch(Machine::isServing);
    }

    /** The free space does not show a quota, so the first log reaches it. */
    @Test
    void aServerComesBackWithinItsQuota() {
        start(new Volumes(Purge.UNSET, 3, true, 0, 0, VALUE_BYTES));
        ensemble.machines().forEach(each -> each.logDisk().setQuota(5L << 20));
        write(120);
        assertThat(ensemble.leader().isUp()).isFalse();

        ensemble.killAll();
        ensemble.machines().forEach(ensemble::start);
        ensemble.serving();
        write(250);

        assertThat(ensemble.serving().machines())
                .allMatch(each -> each.isServing() && each.starts() == 2);
    }

    /** A server that deletes nothing fills its disk as the earlier releases did. */
    @Test
    void serversThatTheirLogsHaveStoppedComeBackAfterAnyCrash() {
        start(small(Purge.OFF, true));
        write(60);
        assertThat(ensemble.leader().isUp()).isFalse();
        ensemble.killAll();
        ensemble.machines().forEach(each -> each.setVolumes(small(Purge.UNSET, true)));

        for (int operations = 0; operations < 90; operations++) {
            for (Machine machine : ensemble.machines()) {
                ensemble.start(machine);
                machine.crashAtDisk(operations, operations % 2 == 0);
                ensemble.run(400);
                machine.kill();
            }
        }
        ensemble.machines().forEach(ensemble::start);
        ensemble.serving();
        write(60);

        assertThat(ensemble.machines()).allMatch(Machine::isServing);
    }
}
