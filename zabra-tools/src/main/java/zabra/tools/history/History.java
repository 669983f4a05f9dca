package zabra.tools.history;

import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.LogCursor;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.StoredHistory.DataFile;

/**
 * Finds moments in the files of one server, or in one series of a continuous backup.
 *
 * @param name where the files are, for messages
 */
public record History(String name, StoredHistory files) {
    /**
     * Reads the transactions after a zxid while the visitor returns true. After damage or a gap it
     * continues at the next snapshot.
     *
     * @throws StorageException if there is no such snapshot
     */
    void walk(long after, Predicate<LoggedTxn> visitor, Consumer<StorageException> gaps)
            throws IOException {
        long reached = after;
        while (true) {
            try (LogCursor cursor = files.after(reached)) {
                while (cursor.next()) {
                    if (!visitor.test(cursor.txn())) {
                        return;
                    }
                    reached = cursor.zxid();
                }
                cursor.checkEnd();
                return;
            } catch (StorageException e) {
                Long next = snapshotZxids().higher(reached);
                String text =
                        e.getMessage() + ". The log can be read up to " + Zxid.toString(reached);
                if (next == null) {
                    throw new StorageException(e.kind(), text, e);
                }
                boolean received =
                        e.kind() == StorageException.Kind.MISSING && files.isReceived(next);
                gaps.accept(
                        new StorageException(
                                e.kind(),
                                received
                                        ? gapText(reached, next)
                                        : text + ", and after " + Zxid.toString(next),
                                e));
                reached = next;
            }
        }
    }

    private String gapText(long last, long state) {
        return "the log in %s has a gap after %s, up to %s, where the server has received the leader's state"
                .formatted(name, Zxid.toString(last), Zxid.toString(state));
    }

    /** Without the older series of a server. */
    History present() {
        return new History(name, files.withoutOlderSeries());
    }

    NavigableSet<Long> snapshotZxids() throws IOException {
        return files.snapshots().stream()
                .map(DataFile::zxid)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The zxid before the last log file that begins with an early transaction, or before the first
     * file.
     */
    long startFor(Predicate<LoggedTxn> early) throws IOException {
        List<DataFile> logs = files.logs();
        int low = 0;
        int high = logs.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (files.firstTxn(logs.get(middle).name()).filter(early).isPresent()) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return logs.isEmpty() ? 0 : logs.get(low).zxid() - 1;
    }

    /** The last transaction at a moment; empty if the files do not show which one that is. */
    Optional<Point> find(Moment moment) throws IOException {
        NavigableSet<Long> snapshots = snapshotZxids();
        Neighbours found = new Neighbours(moment);
        walk(
                startFor(moment::includes),
                found,
                gap -> {
                    found.last = null;
                    found.gap = gap;
                });
        Optional<Point> last = Optional.ofNullable(found.last).map(Point::of);
        long value = moment.value();
        Optional<Point> snapshot =
                Optional.ofNullable(
                                snapshots.floor(
                                        moment.kind() == Moment.Kind.BEFORE_ZXID
                                                ? value - 1
                                                : value))
                        .map(Point::ofSnapshot);
        Optional<Point> newest =
                last.filter(point -> point.zxid() >= snapshot.map(Point::zxid).orElse(0L))
                        .or(() -> snapshot);
        Optional<Point> result =
                switch (moment.kind()) {
                    case END -> newest;
                    case ZXID -> newest.filter(point -> point.zxid() == value);
                    case BEFORE_ZXID ->
                            newest.filter(point ->
                                    found.next != null
                                            && found.next.zxid() == value
                                            && (point.zxid() == value - 1
                                                    || Zxid.counter(value) == 1));
                    case TIME, TIME_AGO ->
                            last.filter(
                                    _ -> found.next != null || found.last.timeMillis() == value);
                };
        if (result.isEmpty() && found.gap != null && last.isEmpty()) {
            throw found.gap;
        }
        return result;
    }

    /** The oldest transaction whose tree and time the files have, or else the oldest snapshot. */
    Optional<Point> first() throws IOException {
        for (long snapshot : snapshotZxids()) {
            try (LogCursor cursor = files.after(snapshot)) {
                return Optional.of(
                        cursor.next() ? Point.of(cursor.txn()) : Point.ofSnapshot(snapshot));
            } catch (StorageException e) {
                // The log after this snapshot is gone.
            }
        }
        return Optional.empty();
    }

    /** Says which moments the files cover. */
    String range() throws IOException {
        Optional<Point> first = first();
        return name
                + (first.isEmpty()
                        ? " has no snapshot that its log follows"
                        : " covers "
                                + first.get()
                                + " to "
                                + find(Moment.END).orElseThrow()
                                + gaps());
    }

    private String gaps() throws IOException {
        List<StoredHistory.Span> spans = files.withoutOlderSeries().spans().reversed();
        StringJoiner text = new StringJoiner(" and ", ", except ", "").setEmptyValue("");
        for (int i = 1; i < spans.size(); i++) {
            if (spans.get(i - 1).last() < spans.get(i).after()) {
                text.add(
                        "between %s and %s"
                                .formatted(
                                        Zxid.toString(spans.get(i - 1).last()),
                                        Zxid.toString(spans.get(i).after())));
            }
        }
        return text.toString();
    }

    /** Finds the transactions on both sides of a moment. */
    private static final class Neighbours implements Predicate<LoggedTxn> {
        private final Moment moment;
        private LoggedTxn last;
        private LoggedTxn next;
        private StorageException gap;

        Neighbours(Moment moment) {
            this.moment = moment;
        }

        @Override
        public boolean test(LoggedTxn txn) {
            if (!moment.includes(txn)) {
                next = txn;
                return false;
            }
            last = txn;
            // The next record may be damaged.
            return moment.kind() != Moment.Kind.ZXID || txn.zxid() != moment.value();
        }
    }
}
