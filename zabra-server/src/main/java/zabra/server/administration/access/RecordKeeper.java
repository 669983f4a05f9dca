package zabra.server.administration.access;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import zabra.admin.reports.AccessReports.Gap;
import zabra.peer.access.AccessControl;
import zabra.peer.access.AccessState;
import zabra.peer.access.Refusals;
import zabra.peer.access.UseRecord;
import zabra.peer.port.Clock;

/**
 * Carries the record and the rehearsal across restarts, and knows the record's gaps. Thread-safe.
 */
final class RecordKeeper {
    private static final long SAVE_NEWS_MILLIS = 5_000;
    private static final long SAVE_TIMES_MILLIS = 60_000;
    private static final int GAPS_MAX = 20;

    private final AccessControl access;
    private final Clock clock;
    private final RecordFile file;
    private final Runnable recordClients;
    private final long startedMillis;

    /** Held while the file is written, so that reports need not wait for the disk. */
    private final Object saving = new Object();

    // The parts of the state that have got the content of the file.
    private @Nullable UseRecord record;
    private @Nullable Refusals wouldRefuse;

    private List<Gap> gaps = List.of();
    private long savedMillis;
    private long savedCount = -1;
    private boolean stopped;

    /**
     * @param recordClients records the watches and ephemerals of all connections
     */
    RecordKeeper(
            AccessControl access, Clock clock, Path snapshotDirectory, Runnable recordClients) {
        this.access = access;
        this.clock = clock;
        this.file = new RecordFile(snapshotDirectory);
        this.recordClients = recordClients;
        this.startedMillis = clock.wallMillis();
        this.savedMillis = clock.monotonicMillis() - SAVE_TIMES_MILLIS;
    }

    /** The present state, with everything that an earlier process has saved for it. */
    @SuppressWarnings("ReferenceEquality") // A new record or list is a new object.
    synchronized AccessState state() {
        AccessState state = access.state();
        UseRecord now = state.record();
        if (now != record) {
            record = now;
            gaps = now == null ? List.of() : load(now, state.stored().watchedSince());
        }
        if (state.rehearsed() != null && state.wouldRefuse() != wouldRefuse) {
            if (wouldRefuse == null) {
                file.read()
                        .filter(saved -> saved.time() < startedMillis)
                        .filter(saved -> saved.rehearsal() == rehearsal(state))
                        .ifPresent(saved -> state.wouldRefuse().addAll(saved.wouldRefuse()));
            }
            wouldRefuse = state.wouldRefuse();
        }
        return state;
    }

    private static int rehearsal(AccessState state) {
        return state.stored().rehearsed().map(String::hashCode).orElse(0);
    }

    /** Fills a new record, and returns its gaps. */
    private List<Gap> load(UseRecord empty, long since) {
        recordClients.run();
        Optional<RecordFile.Saved> saved = file.read().filter(one -> one.watchedSince() == since);
        if (saved.isEmpty()) {
            return since < startedMillis
                    ? List.of(new Gap(since, startedMillis, Gap.NO_RECORD))
                    : List.of();
        }
        empty.addAll(saved.get().clients());
        List<Gap> all = new ArrayList<>(saved.get().gaps());
        String reason = saved.get().stopped() ? Gap.STOPPED : Gap.CRASHED;
        all.add(new Gap(saved.get().time(), Math.max(saved.get().time(), startedMillis), reason));
        while (all.size() > GAPS_MAX) {
            Gap first = all.removeFirst();
            Gap next = all.getFirst();
            boolean harmless = first.reason().equals(Gap.STOPPED);
            all.set(0, new Gap(first.from(), next.to(), harmless ? next.reason() : first.reason()));
        }
        return List.copyOf(all);
    }

    synchronized List<Gap> gaps() {
        state();
        return gaps;
    }

    List<UseRecord.Client> clients() {
        UseRecord now = state().record();
        return now == null ? List.of() : now.clients();
    }

    /** Saves new uses within seconds, and later times of known uses once a minute. */
    void saveIfDue() {
        save(false);
    }

    /** The server serves no more requests. */
    void stop() {
        save(true);
    }

    private void save(boolean last) {
        synchronized (saving) {
            AccessState state = state();
            UseRecord now = state.record();
            if (stopped) {
                return;
            }
            stopped = last;
            if (now == null && state.rehearsed() == null) {
                deleteOwnFile();
                return;
            }
            long count = (now == null ? 0 : now.additions()) + access.wouldRefuseCount();
            long pause = count == savedCount ? SAVE_TIMES_MILLIS : SAVE_NEWS_MILLIS;
            if (last || clock.monotonicMillis() - savedMillis >= pause) {
                savedMillis = clock.monotonicMillis();
                savedCount = count;
                file.write(
                        new RecordFile.Saved(
                                state.stored().watchedSince(),
                                clock.wallMillis(),
                                last,
                                gaps(),
                                now == null ? List.of() : now.clients(),
                                rehearsal(state),
                                state.wouldRefuse().report()));
            }
        }
    }

    /** A server that is behind may not know yet that the file of an earlier process counts. */
    private void deleteOwnFile() {
        if (savedCount >= 0) {
            savedCount = -1;
            file.delete();
        }
    }
}
