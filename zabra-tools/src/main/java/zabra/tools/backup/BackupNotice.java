package zabra.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import zabra.admin.operations.Operations;
import zabra.admin.operations.OwnWord;
import zabra.admin.reports.ServerFacts;
import zabra.storage.DirectoryLock;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;

/**
 * Tells a server that a backup of its files has succeeded, for {@code zabra status}. A backup never
 * fails because the server did not listen. One thread.
 */
public final class BackupNotice {
    /** A server logs each word that it refuses. */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(10);

    /** A server that stops or starts also gives no answer, but not so often in a row. */
    private static final int REFUSALS_BEFORE_PAUSE = 5;

    /** Sends a four-letter word to the server, if that is Zabra, and returns the answer. */
    public interface Channel {
        String ask(String word) throws IOException, InterruptedException;
    }

    /** Reads the TLS settings. An archive must not fail because they are wrong. */
    public interface SettingsSource {
        ClientSettings read() throws IOException;
    }

    private final Channel server;
    private final boolean continuous;
    private final InstantSource clock;
    private Instant next = Instant.MIN;
    private int refusals;

    public BackupNotice(Channel server, boolean continuous, InstantSource clock) {
        this.server = server;
        this.continuous = continuous;
        this.clock = clock;
    }

    /** For an archive. Only a running server that has locked these files is told. */
    public static BackupNotice toOwner(DataLocation location, SettingsSource settings) {
        return new BackupNotice(
                word -> {
                    if (!Files.exists(location.dirs().snapshotFiles().resolve(DirectoryLock.NAME))
                            || !BackupTool.mayRun(location.dirs())) {
                        return "";
                    }
                    return location.isConfigured()
                            ? LocalServer.configured(location, settings.read()).ask(word)
                            : LocalTarget.of(location).ask(word);
                },
                false,
                InstantSource.system());
    }

    /** The backup has everything that the server had applied at this time. */
    public void completeAt(Instant time) {
        completeAt(time, Optional.empty());
    }

    /** The same with the verdict on the store, which an older server ignores. */
    public void completeAt(Instant time, Optional<ServerFacts.Store> store) {
        Instant now = clock.instant();
        if (now.isBefore(next)) {
            return;
        }
        long ageMillis = Duration.between(time, now).toMillis();
        try {
            String word =
                    OwnWord.backupNotice(
                            Operations.NOTE_BACKUP.with(
                                    new ServerFacts.Backup(ageMillis, continuous)));
            refusals = server.ask(word).equals(OwnWord.NOTED) ? 0 : refusals + 1;
            if (refusals >= REFUSALS_BEFORE_PAUSE) {
                next = now.plus(PAUSE_AFTER_REFUSAL);
            } else if (refusals == 0 && store.isPresent()) {
                server.ask(OwnWord.backupNotice(Operations.NOTE_STORE.with(store.get())));
                Optional<Long> reach = store.get().reachMillis();
                if (reach.isPresent()) {
                    server.ask(OwnWord.backupNotice(Operations.NOTE_REACH.with(reach.get())));
                }
            }
        } catch (IOException e) {
            // The status then shows an older backup, which is the safe side.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
