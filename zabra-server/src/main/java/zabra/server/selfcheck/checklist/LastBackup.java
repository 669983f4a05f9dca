package zabra.server.selfcheck.checklist;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.Backup;
import zabra.peer.port.Clock;
import zabra.server.run.Loggers;
import zabra.server.run.SharedRead;
import zabra.storage.DurableFiles;

/**
 * Remembers what {@code zabra backup} has last told this server. The file is beside the snapshots,
 * so a restored tree begins without a backup. Thread-safe.
 */
final class LastBackup {
    private static final Logger LOG = Loggers.of(LastBackup.class);
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18}) (continuous|single)\n");

    /** A continuous backup reports every few seconds, and the disk is that of the server. */
    private static final long WRITE_PAUSE_MILLIS = 60_000;

    private static final long WRITE_MILLIS = 1_000;

    private record Mark(long wallMillis, boolean continuous) {}

    private record StoreMark(boolean restorable, long monotonicMillis) {}

    private final Path file;
    private final Clock clock;
    private final SharedRead<Mark> write;
    private volatile Optional<Mark> told = Optional.empty();
    private volatile Optional<StoreMark> store = Optional.empty();
    private volatile Optional<Long> storeBeginMillis = Optional.empty();
    private volatile boolean failed;
    private Optional<Long> writtenMillis = Optional.empty();

    LastBackup(Path snapshotFiles, Clock clock) {
        this.file = snapshotFiles.resolve("last-backup");
        this.clock = clock;
        this.write = new SharedRead<>(this::writeLast, clock);
    }

    /**
     * Another thread writes, so that a disk that hangs takes no thread from the monitors' words.
     */
    void note(Backup backup) {
        told = Optional.of(new Mark(clock.wallMillis() - backup.ageMillis(), backup.continuous()));
        if (isWriteDue(backup)) {
            write.forget();
            write.within(WRITE_MILLIS).join();
        }
    }

    private synchronized boolean isWriteDue(Backup backup) {
        long now = clock.monotonicMillis();
        if (backup.continuous()
                && writtenMillis.filter(at -> now - at < WRITE_PAUSE_MILLIS).isPresent()) {
            return false;
        }
        writtenMillis = Optional.of(now);
        return true;
    }

    private Mark writeLast() {
        Mark mark = told.orElseThrow();
        String text = mark.wallMillis + (mark.continuous ? " continuous\n" : " single\n");
        try {
            DurableFiles.replace(file, out -> out.write(text.getBytes(StandardCharsets.US_ASCII)));
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                failed = true;
                LOG.warn(
                        "Cannot write {}, so a restart will forget the time of the last backup: {}",
                        file,
                        e.toString());
            }
        }
        return mark;
    }

    void note(ServerFacts.Store checked) {
        store =
                Optional.of(
                        new StoreMark(
                                checked.restorable(),
                                clock.monotonicMillis() - checked.ageMillis()));
    }

    void noteReach(long millis) {
        storeBeginMillis = Optional.of(clock.monotonicMillis() - millis);
    }

    /** Empty if no backup has told this process about its store within a day. */
    Optional<ServerFacts.Store> store() {
        return store.map(mark ->
                        new ServerFacts.Store(
                                mark.restorable,
                                clock.monotonicMillis() - mark.monotonicMillis,
                                storeBeginMillis.map(begin -> clock.monotonicMillis() - begin)))
                .filter(known -> known.ageMillis() <= Backup.SINGLE_MILLIS_MAX);
    }

    /** Empty if there was none, or the file is damaged. */
    Optional<Backup> read() throws IOException {
        Optional<Mark> mark = told.isPresent() ? told : stored();
        return mark.map(last ->
                new Backup(Math.max(0, clock.wallMillis() - last.wallMillis), last.continuous));
    }

    private Optional<Mark> stored() throws IOException {
        try {
            Matcher text = TEXT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
            return text.matches()
                    ? Optional.of(
                            new Mark(
                                    Long.parseLong(text.group(1)),
                                    text.group(2).equals("continuous")))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
