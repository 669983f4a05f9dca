package zabra.tools.history;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.TxnCodec;
import zabra.storage.LogCursor;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory.DataFile;
import zabra.tools.backup.NewestChange;

/**
 * Builds the tree of a past transaction from a snapshot and the log.
 *
 * <p>ZooKeeper's snapshots are fuzzy: they can contain changes that came after the zxid in their
 * name. Such a snapshot is useless for a moment before those changes, so an older one is tried.
 *
 * @param unverified whether to accept a tree that may be inexact, if there is no better one
 */
public record Replay(boolean unverified, Consumer<String> progress, Consumer<String> warnings) {
    private static final int PROGRESS_TXNS = 100_000;

    /**
     * Without a limit, a wrong digest would replay the log from each of perhaps thousands of
     * snapshots.
     */
    private static final int ATTEMPTS_MAX = 10;

    /** Fails with a {@link StorageException} if no snapshot leads to the point. */
    <T> PastTree<T> load(History history, Point point, Supplier<ReplayTarget<T>> targets)
            throws IOException {
        List<String> reasons = new ArrayList<>();
        DataFile doubtful = null;
        for (DataFile snapshot : history.files().snapshots()) {
            if (snapshot.zxid() > point.zxid() || reasons.size() == ATTEMPTS_MAX) {
                continue;
            }
            try (Attempt<T> attempt = new Attempt<>(targets.get(), history, snapshot, point)) {
                attempt.run(progress);
                Optional<String> doubt = attempt.doubt();
                if (doubt.isEmpty()) {
                    return attempt.result();
                }
                reasons.add(snapshot.name() + " " + doubt.get());
                doubtful = doubtful == null ? snapshot : doubtful;
            } catch (StorageException e) {
                warnings.accept(e.getMessage());
                reasons.add(e.getMessage());
            }
        }
        if (unverified && doubtful != null) {
            warnings.accept("the tree may be inexact: " + reasons.getFirst());
            try (Attempt<T> attempt = new Attempt<>(targets.get(), history, doubtful, point)) {
                attempt.run(progress);
                return attempt.result();
            }
        }
        throw new StorageException(
                reasons.isEmpty()
                        ? history.range()
                        : history.name()
                                + ": "
                                + reasons.getFirst()
                                + (doubtful == null
                                        ? ""
                                        : ". --unverified accepts a tree that may be inexact"));
    }

    /** One snapshot, and the log after it. */
    private static final class Attempt<T> implements Closeable {
        private final ReplayTarget<T> target;
        private final History history;
        private final DataFile snapshot;
        private final Point point;
        private OptionalLong digest = OptionalLong.empty();
        private long newestChange;
        private boolean namesItsEnd;
        private boolean verified;
        private boolean used;

        Attempt(ReplayTarget<T> target, History history, DataFile snapshot, Point point) {
            this.target = target;
            this.history = history;
            this.snapshot = snapshot;
            this.point = point;
        }

        void run(Consumer<String> progress) throws IOException {
            progress.accept("Reading " + snapshot.name());
            readSnapshot();
            long count = 0;
            long reached = snapshot.zxid();
            try (LogCursor cursor = history.files().after(snapshot.zxid())) {
                while (reached < point.zxid() && cursor.next()) {
                    apply(cursor.txn());
                    reached = cursor.zxid();
                    if (++count % PROGRESS_TXNS == 0) {
                        progress.accept("Applied " + count + " transactions");
                    }
                }
            }
            if (reached != point.zxid()) {
                throw new StorageException(
                        "the log after " + snapshot.name() + " does not lead to " + point);
            }
            verified = digest.isPresent() && digest.getAsLong() == target.digest();
        }

        private void readSnapshot() throws IOException {
            NewestChange visitor = new NewestChange(target.load(snapshot.zxid()));
            SnapshotReader.Summary summary =
                    SnapshotReader.read(history.files().snapshotDisk(), snapshot.name(), visitor);
            newestChange = visitor.zxid(summary);
            namesItsEnd = summary.hasLastZxid() || summary.digestZxid() > 0;
            if (summary.digestZxid() > 0
                    && summary.digestZxid() == snapshot.zxid()
                    && summary.digestVersion() == TxnCodec.DIGEST_VERSION) {
                digest = OptionalLong.of(summary.digest());
            }
        }

        private void apply(LoggedTxn txn) {
            boolean changed = target.apply(txn);
            if (txn.hasDigest()) {
                digest = OptionalLong.of(txn.digest());
            } else if (changed) {
                digest = OptionalLong.empty();
            }
        }

        /** Why the tree may differ from the one that the server had. */
        Optional<String> doubt() throws IOException {
            if (newestChange > point.zxid()) {
                return Optional.of("contains later changes, up to " + Zxid.toString(newestChange));
            }
            if (digest.isPresent()) {
                return verified
                        ? Optional.empty()
                        : Optional.of("and the log give a tree with a wrong digest");
            }
            return namesItsEnd || wasFinished()
                    ? Optional.empty()
                    : Optional.of("has no digest, and may contain later changes");
        }

        /**
         * A server finishes a snapshot before it begins the next one, and the first one before it
         * serves.
         */
        private boolean wasFinished() throws IOException {
            return Zxid.counter(snapshot.zxid()) == 0
                    || history.snapshotZxids().floor(point.zxid()) > snapshot.zxid()
                    || history.find(Moment.END).orElseThrow().zxid() == point.zxid();
        }

        PastTree<T> result() {
            used = true;
            return new PastTree<>(target.tree(), point, history.name(), verified);
        }

        @Override
        public void close() throws IOException {
            if (!used) {
                target.close();
            }
        }
    }
}
