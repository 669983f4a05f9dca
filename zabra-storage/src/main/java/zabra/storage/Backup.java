package zabra.storage;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.Adler32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;

/**
 * A state as one stream of bytes: a zip archive of the newest good snapshot, one log with all
 * transactions after it, and at last an entry {@code backup} that says how far they reach. Both
 * files are what the reference reads, too. Everything that is read is checked while it is copied,
 * and read back after it was restored.
 *
 * <p>May be taken while a server writes these files, from another process: it takes no lock, and
 * fails where a purge, or a new leader, changed what it was reading. The transactions of one
 * server's log that no quorum has yet are part of it.
 */
public final class Backup {
    /**
     * What is inside.
     *
     * @param snapshotZxid the snapshot's
     * @param lastZxid the last transaction in snapshot or log
     * @param txnCount transactions in the log
     * @param cluster the {@code cluster.name} of the server; empty if it is unknown
     */
    public record Summary(long snapshotZxid, long lastZxid, long txnCount, String cluster) {
        /** Of an unknown cluster. */
        public Summary(long snapshotZxid, long lastZxid, long txnCount) {
            this(snapshotZxid, lastZxid, txnCount, "");
        }

        private Summary of(String name) {
            return new Summary(snapshotZxid, lastZxid, txnCount, name);
        }

        private String text() {
            return Zxid.toString(snapshotZxid) + " " + Zxid.toString(lastZxid) + " " + txnCount;
        }
    }

    /** Sees what goes into an archive. */
    interface Listener {
        default void snapshot(SnapshotReader.Summary summary) {}

        default void txn(LogHistory at) {}
    }

    /** What the last entry of an archive says. */
    private record Claim(String summary, String cluster) {}

    private static final String SUMMARY = "backup";
    private static final int SUMMARY_MAX = 256;

    private Backup() {}

    /**
     * Writes what the directories hold.
     *
     * @param snapshots where snapshots and epochs are
     * @param logs where logs are; may be the same
     * @param running whether a server may be using the directories
     * @param cluster the server's {@code cluster.name}; empty if it has none
     * @param warnings is told of each damaged snapshot that an older one took the place of
     * @throws StorageException where files are damaged, or there is no state of this server's own
     */
    public static Summary write(
            Disk snapshots,
            Disk logs,
            boolean running,
            String cluster,
            OutputStream out,
            Consumer<String> warnings)
            throws IOException {
        DamagedData.refuseUnfinished(snapshots);
        if (UnfinishedCopy.isBegun(snapshots)) {
            throw new StorageException(
                    StorageException.Kind.MISSING,
                    snapshots.describe("")
                            + ": this server had lost its data and is copying it from the others:"
                            + " back up another server");
        }
        NewestLog.findLoss(snapshots, logs)
                .ifPresent(loss ->
                        warnings.accept(loss.problem() + ". The archive lacks those writes"));
        EpochFiles.Epochs before = EpochFiles.peek(snapshots);
        if (running && before.accepted() != before.current()) {
            throw new StorageException(
                    snapshots.describe("")
                            + ": this server is starting to follow a new leader: try again, stop it"
                            + " first, or back up another server");
        }
        // The caller has the stream; only the archive ends here.
        ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out, 64 << 10));
        Summary summary = copy(snapshots, logs, zip, warnings, new Listener() {});
        if (!EpochFiles.peek(snapshots).equals(before)) {
            throw new StorageException(
                    snapshots.describe("")
                            + ": the server started to follow a new leader during the backup, and"
                            + " may have removed transactions that were already copied: try again");
        }
        return finish(zip, summary.of(cluster));
    }

    /**
     * As {@link #write}, for the server itself. It compresses less, to leave the cores to clients.
     */
    static Summary writeQuickly(
            Disk snapshots,
            Disk logs,
            OutputStream out,
            Consumer<String> warnings,
            Listener listener)
            throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out, 64 << 10))) {
            zip.setLevel(Deflater.BEST_SPEED);
            return finish(zip, copy(snapshots, logs, zip, warnings, listener));
        }
    }

    private static Summary copy(
            Disk snapshots,
            Disk logs,
            ZipOutputStream zip,
            Consumer<String> warnings,
            Listener listener)
            throws IOException {
        SnapshotSearch search = new SnapshotSearch(snapshots);
        StorageNames.Named snapshot =
                search.newest(named ->
                        listener.snapshot(
                                SnapshotReader.read(snapshots, named.name(), new EmptyVisitor())));
        if (snapshot == null) {
            throw new StorageException(
                    StorageException.Kind.MISSING,
                    snapshots.describe("") + ": there is no snapshot, so nothing to back up");
        }
        copySnapshot(snapshots, snapshot.name(), zip);
        Summary summary = copyLog(snapshots, logs, snapshot.zxid(), zip, listener);
        search.checkReached(summary.lastZxid());
        search.passedOver().forEach(warnings);
        return summary;
    }

    private static Summary finish(ZipOutputStream zip, Summary summary) throws IOException {
        ZipEntry last = entry(SUMMARY);
        ClusterField.write(last, summary.cluster());
        zip.putNextEntry(last);
        zip.write(summary.text().getBytes(StandardCharsets.US_ASCII));
        zip.closeEntry();
        zip.finish();
        zip.flush();
        return summary;
    }

    private static void copySnapshot(Disk snapshots, String name, ZipOutputStream zip)
            throws IOException {
        zip.putNextEntry(entry(name));
        try (DiskFile file = snapshots.openForRead(name)) {
            DiskFileStreams.input(file).transferTo(zip);
        }
        zip.closeEntry();
    }

    /** Copied record by record, because the file may be in use, and then has zeros at its end. */
    private static Summary copyLog(
            Disk snapshots, Disk logs, long snapshotZxid, ZipOutputStream zip, Listener listener)
            throws IOException {
        byte[] prefix = new byte[LogFormat.PREFIX_LENGTH];
        Adler32 adler = new Adler32();
        long count = 0;
        try (LogHistory history =
                LogHistory.after(logs, snapshotZxid, SnapshotZxids.of(snapshots))) {
            while (history.next()) {
                if (count == 0) {
                    zip.putNextEntry(entry(StorageNames.log(history.zxid())));
                    zip.write(LogFormat.headerWithoutMarks());
                }
                LogFormat.putLong(
                        prefix,
                        0,
                        LogFormat.adler(
                                adler, history.array(), history.offset(), history.length()));
                LogFormat.putInt(prefix, 8, history.length());
                zip.write(prefix);
                zip.write(history.array(), history.offset(), history.length());
                zip.write(LogFormat.END_OF_RECORD);
                listener.txn(history);
                count++;
            }
            history.checkEnd();
            if (count > 0) {
                zip.closeEntry();
            }
            return new Summary(snapshotZxid, history.zxid(), count);
        }
    }

    /** The same state gives the same bytes: no times. */
    private static ZipEntry entry(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        return entry;
    }

    /**
     * Writes the files of a backup, durably, and reads them back.
     *
     * @param snapshots an empty directory for the snapshot; if this fails, its content is invalid
     * @param logs the same for the log; may be the same directory
     * @throws StorageException if the backup is damaged, incomplete or empty
     */
    public static Summary restore(InputStream in, Disk snapshots, Disk logs) throws IOException {
        for (Disk disk : List.of(snapshots, logs)) {
            if (!disk.list().isEmpty()) {
                throw new IllegalArgumentException(disk.describe("") + " is not empty");
            }
        }
        Claim claimed = unpack(in, snapshots, logs);
        snapshots.syncDirectory();
        logs.syncDirectory();
        Recovery.Recovered found =
                new Recovery(snapshots, logs, RecoveryOptions.DEFAULT).recover(new Check());
        Summary summary = new Summary(found.snapshotZxid(), found.lastZxid(), found.txnCount());
        if (!summary.text().equals(claimed.summary())) {
            throw new StorageException(
                    "the backup says it holds \""
                            + claimed.summary()
                            + "\" (snapshot, last transaction, transactions), but it holds "
                            + summary.text()
                            + ": it was changed, use another backup");
        }
        if (summary.lastZxid() <= 0) {
            throw new StorageException(
                    "the backup holds an empty database. It was made from a new server, or without"
                            + " the server's transaction log: use another backup");
        }
        return summary.of(claimed.cluster());
    }

    private static Claim unpack(InputStream in, Disk snapshots, Disk logs) throws IOException {
        List<String> names = new ArrayList<>();
        try {
            // The caller has the stream.
            ZipInputStream zip = new ZipInputStream(new Unclosed(in));
            while (true) {
                ZipEntry entry = zip.getNextEntry();
                if (entry == null) {
                    throw damaged(
                            names.isEmpty()
                                    ? "this is not a backup"
                                    : "the backup's end is missing");
                }
                String name = entry.getName();
                if (name.equals(SUMMARY)) {
                    return new Claim(
                            new String(zip.readNBytes(SUMMARY_MAX), StandardCharsets.US_ASCII),
                            ClusterField.read(entry));
                }
                if (!name.matches("(snapshot|log)\\.[0-9a-f]{1,16}(\\.gz|\\.snappy)?")
                        || names.contains(name)) {
                    throw damaged("\"" + name + "\" does not belong in a backup");
                }
                names.add(name);
                Disk target = StorageNames.looksLikeLog(name) ? logs : snapshots;
                try (DiskFile file = target.open(name)) {
                    zip.transferTo(DiskFileStreams.output(file));
                    file.sync();
                }
            }
        } catch (ZipException e) {
            throw new StorageException("the backup is damaged: " + e.getMessage(), e);
        } catch (EOFException e) {
            throw new StorageException("the backup's end is missing", e);
        }
    }

    private static StorageException damaged(String what) {
        return new StorageException(what + ": use another backup");
    }

    private static final class Unclosed extends FilterInputStream {
        Unclosed(InputStream in) {
            super(in);
        }

        @Override
        public void close() {}
    }

    /** That the files can be read is all it wants to know. */
    private static final class Check implements Recovery.Target {
        @Override
        public StateVisitor snapshot(long zxid) {
            return new EmptyVisitor();
        }

        @Override
        public void snapshotDigest(long zxid, int version, long digest) {}

        @Override
        public void txn(LoggedTxn txn) {}
    }
}
