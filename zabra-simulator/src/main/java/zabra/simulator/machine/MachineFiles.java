package zabra.simulator.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import zabra.peer.durable.RecoveredState;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.simulator.check.Violation;
import zabra.storage.Backup;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.DiskFileStreams;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.ReplacedData;
import zabra.storage.SimulatedDisk;
import zabra.storage.SnapshotReader;
import zabra.storage.Snapshots;
import zabra.storage.StoredHistory;
import zabra.storage.TrialDisk;
import zabra.storage.TxnLogReader;
import zabra.tree.DataTree;

/**
 * The files of a machine, as the simulation sees them. Reading changes nothing.
 *
 * @param data has the snapshots, the epochs and the stored members
 * @param log has the transaction log; it may be the same directory
 */
record MachineFiles(String server, SimulatedDisk data, SimulatedDisk log) {
    /** One bit of a file. */
    record Bit(SimulatedDisk disk, String file, long offset, int index) {
        void flip() {
            disk.corrupt(file, offset, 1 << index);
        }

        @Override
        public String toString() {
            return file + ":" + offset + "." + index;
        }
    }

    /** A bit that was flipped, and the bytes around it after that. */
    final class Flip {
        private static final int AROUND_BYTES = 16;

        private final Bit bit;
        private final byte[] around;

        Flip(Bit bit) {
            bit.flip();
            this.bit = bit;
            this.around = around();
        }

        /** Returns false if the file was deleted or overwritten meanwhile. */
        boolean undo() {
            boolean there = bit.disk.exists(bit.file) && Arrays.equals(around, around());
            if (there) {
                bit.flip();
            }
            return there;
        }

        private byte[] around() {
            byte[] all = bytes(bit.file);
            int from = Math.clamp(bit.offset - AROUND_BYTES, 0, all.length);
            return Arrays.copyOfRange(all, from, from + 2 * AROUND_BYTES);
        }
    }

    static MachineFiles empty(String server, boolean oneDirectory) {
        SimulatedDisk data = new SimulatedDisk(server);
        return new MachineFiles(
                server, data, oneDirectory ? data : new SimulatedDisk(server + "-log"));
    }

    List<SimulatedDisk> disks() {
        return data == log ? List.of(data) : List.of(data, log);
    }

    SimulatedDisk diskOf(String file) {
        return file.startsWith("log.") ? log : data;
    }

    StoredHistory history() {
        return new StoredHistory(data, log);
    }

    /** The oldest snapshot that an undo reads; 0 without any. */
    long oldestSnapshot() {
        try {
            return history().withOlderSeries().snapshots().stream()
                    .mapToLong(StoredHistory.DataFile::zxid)
                    .min()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The finished logs or snapshots that are not empty, oldest first. */
    List<String> named(String prefix) {
        return diskOf(prefix).list().stream()
                .filter(file -> file.startsWith(prefix) && !file.endsWith(".tmp"))
                .filter(file -> usedBytes(file) > 0)
                .sorted(
                        Comparator.comparingLong(
                                file -> Long.parseLong(file.split("\\.", -1)[1], 16)))
                .toList();
    }

    /**
     * Whether the files have a digest at that zxid or before it. A leader reads none from a
     * compressed snapshot. A refused request has none, and neither has a state that may be fuzzy.
     */
    boolean haveDigestUpTo(long zxid) {
        return data.list().stream()
                        .filter(file -> file.matches("snapshot\\.[0-9a-f]+"))
                        .filter(file -> Long.parseLong(file.split("\\.", -1)[1], 16) <= zxid)
                        .anyMatch(this::snapshotHasDigest)
                || named("log.").stream().anyMatch(file -> logHasDigestUpTo(file, zxid));
    }

    private boolean snapshotHasDigest(String file) {
        try {
            return SnapshotReader.read(data, file, new EmptyVisitor()).digestZxid() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean logHasDigestUpTo(String file, long zxid) {
        try (TxnLogReader reader = new TxnLogReader(log, file)) {
            while (reader.isUsable() && reader.next() && reader.zxid() <= zxid) {
                if (!LoggedTxn.isFailed(
                        new Slice(reader.array(), reader.offset(), reader.length()))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The length without the zeros at the end, which a log writes ahead. */
    int usedBytes(String file) {
        byte[] bytes = bytes(file);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }

    /** The number in an epoch file; -1 where there is none. */
    long epoch(String file) {
        return data.exists(file)
                ? Long.parseLong(new String(bytes(file), StandardCharsets.US_ASCII).strip())
                : -1;
    }

    /** The files and their sizes, for a message. */
    String describe() {
        return disks().stream()
                .map(disk ->
                        disk.list().stream().map(name -> name + " " + disk.usedBytes(name)).toList()
                                + ", "
                                + disk.freeBytes()
                                + " bytes free")
                .collect(Collectors.joining("; "));
    }

    /** The digests of the data and of each saved copy, also of one that the next start finishes. */
    List<Long> digests() throws IOException {
        List<Long> digests = new ArrayList<>(List.of(digest()));
        try (TrialDisk home = new TrialDisk(data);
                TrialDisk logs = new TrialDisk(log)) {
            new ReplacedData(
                            new Snapshots(
                                    home, data == log ? home : logs, Snapshots.Compression.NONE),
                            home,
                            _ -> {})
                    .finishLater();
            for (ReplacedData.Copy copy : ReplacedData.copies(home)) {
                SimulatedDisk restored = new SimulatedDisk(copy.name());
                try (DiskFile zip = home.openForRead(copy.name())) {
                    Backup.restore(DiskFileStreams.input(zip), restored, restored);
                }
                digests.add(digest(restored, restored));
            }
        }
        return digests;
    }

    private long digest() throws IOException {
        try (TrialDisk snapshots = new TrialDisk(data);
                TrialDisk logs = new TrialDisk(log)) {
            return digest(snapshots, data == log ? snapshots : logs);
        }
    }

    private long digest(Disk snapshots, Disk logs) throws IOException {
        DataTree tree = new DataTree(MachineOptions.TREE);
        RecoveredState state =
                new RecoveredState(
                        tree,
                        true,
                        message -> {
                            throw new Violation("digest after recovery", server + ": " + message);
                        });
        new Recovery(snapshots, logs, RecoveryOptions.DEFAULT).recover(state);
        state.finish();
        return tree.digest();
    }

    private byte[] bytes(String file) {
        try (DiskFile opened = diskOf(file).openForRead(file)) {
            byte[] bytes = new byte[(int) opened.size()];
            opened.read(0, bytes, 0, bytes.length);
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
