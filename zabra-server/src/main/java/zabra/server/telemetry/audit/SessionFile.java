package zabra.server.telemetry.audit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import zabra.peer.port.Clock;
import zabra.protocol.Id;
import zabra.server.run.Loggers;
import zabra.storage.DurableFiles;

/**
 * Records the address and the identities of sessions that write, because the transaction log has
 * only their ids. Any thread may add a record. It never waits: if the disk is too slow, the record
 * is dropped.
 */
public final class SessionFile implements AutoCloseable {
    private static final Logger LOG = Loggers.of(SessionFile.class);
    private static final String NAME = "sessions.jsonl";
    private static final String OLD_NAME = "sessions.old.jsonl";
    private static final long BYTES_MAX = 8 << 20;
    private static final int WAITING_MAX = 1024;
    private static final int NEWEST_MAX = 4;

    private final BlockingQueue<SessionRecord> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private final Thread thread =
            Thread.ofPlatform().name("zabra-sessions").daemon().unstarted(this::run);
    private final Clock clock;
    private Path directory;
    private boolean failed;

    public SessionFile(Clock clock) {
        this.clock = clock;
    }

    /** Starts to write into the snapshot directory, which must be locked. */
    public void start(Path snapshots) {
        directory = snapshots;
        thread.start();
    }

    public void add(long session, String address, List<Id> identities) {
        waiting.offer(SessionRecord.of(session, clock.wallMillis(), address, identities));
    }

    private void run() {
        try {
            while (true) {
                write(new ArrayList<>(List.of(waiting.take())));
            }
        } catch (InterruptedException e) {
            if (!waiting.isEmpty()) {
                write(new ArrayList<>());
            }
        }
    }

    private void write(List<SessionRecord> records) {
        waiting.drainTo(records);
        Path file = directory.resolve(NAME);
        // The line break comes first, because a crash may have cut the last line.
        String text =
                records.stream().map(record -> "\n" + record.json()).collect(Collectors.joining());
        try {
            if (Files.exists(file) && Files.size(file) >= BYTES_MAX) {
                DurableFiles.rename(file, directory.resolve(OLD_NAME));
            }
            Files.write(
                    file,
                    text.getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                failed = true;
                LOG.warn(
                        "Cannot write {}, so zabra log may not know the clients of sessions: {}",
                        file,
                        e.toString());
            }
        }
    }

    /** The records in a snapshot directory, by session. */
    public static Map<Long, List<SessionRecord>> read(Path snapshots) throws IOException {
        Map<Long, List<SessionRecord>> records = new HashMap<>();
        forEach(
                snapshots,
                record ->
                        records.computeIfAbsent(record.session(), _ -> new ArrayList<>())
                                .add(record));
        return records;
    }

    /**
     * The newest few records of some sessions, for a caller with little memory.
     *
     * @param pace runs for each record of the files
     */
    public static Map<Long, List<SessionRecord>> readNewest(
            Path snapshots, Set<Long> sessions, Runnable pace) throws IOException {
        Map<Long, List<SessionRecord>> records = new HashMap<>();
        forEach(
                snapshots,
                record -> {
                    pace.run();
                    if (sessions.contains(record.session())) {
                        List<SessionRecord> kept =
                                records.computeIfAbsent(record.session(), _ -> new ArrayList<>());
                        kept.add(record);
                        if (kept.size() > NEWEST_MAX) {
                            kept.removeFirst();
                        }
                    }
                });
        return records;
    }

    private static void forEach(Path snapshots, Consumer<SessionRecord> visitor)
            throws IOException {
        for (String name : List.of(OLD_NAME, NAME)) {
            // This reader replaces a character that a crash has cut.
            try (BufferedReader in =
                    new BufferedReader(
                            new InputStreamReader(
                                    Files.newInputStream(snapshots.resolve(name)),
                                    StandardCharsets.UTF_8))) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    SessionRecord.parse(line).ifPresent(visitor);
                }
            } catch (NoSuchFileException e) {
                // ZooKeeper writes no such file.
            }
        }
    }

    /** Writes the waiting records, unless the disk hangs. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(1000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
