package zabra.server.checklist;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import zabra.json.JsonRecords;
import zabra.network.client.Words;
import zabra.server.reports.ServerFacts;
import zabra.server.reports.ServerFacts.Backup;

/**
 * Adds two words to ZooKeeper's. Both work without a quorum. {@code safe} returns the {@link
 * ServerFacts}. With {@code bkup}, a backup on this machine says that it has succeeded.
 * Thread-safe.
 *
 * @param showsFacts whether a client without a login may see the facts now
 */
public record StatusWords(Words others, OwnFacts facts, BooleanSupplier showsFacts)
        implements Words {
    /** The answer to {@link #backupWord}. */
    public static final String NOTED = "noted\n";

    private static final String BACKUP_WORD = "bkup";
    private static final int SAFE = code(ServerFacts.WORD);
    private static final int BACKUP = code(BACKUP_WORD);
    private static final long AGE_SECONDS_MAX = 9_999_999;

    private static int code(String word) {
        return ByteBuffer.wrap(word.getBytes(StandardCharsets.US_ASCII)).getInt();
    }

    /** What a backup sends: the word, a letter for its kind, and its age in seven digits. */
    public static String backupWord(Backup backup) {
        return String.format(
                Locale.ROOT,
                "%s%c%07d",
                BACKUP_WORD,
                backup.continuous() ? 'c' : 's',
                Math.clamp(Math.ceilDiv(backup.ageMillis(), 1000), 0, AGE_SECONDS_MAX));
    }

    @Override
    public boolean isWord(int word) {
        return word == SAFE || word == BACKUP || others.isWord(word);
    }

    @Override
    public boolean isOnlyLocal(int word) {
        return word == BACKUP;
    }

    @Override
    public boolean changes(int word) {
        return others.isWord(word) && others.changes(word);
    }

    @Override
    public int argumentBytes(int word) {
        return word == BACKUP ? Long.BYTES : others.argumentBytes(word);
    }

    @Override
    public String name(int word) {
        if (others.isWord(word)) {
            return others.name(word);
        }
        return word == SAFE ? ServerFacts.WORD : BACKUP_WORD;
    }

    @Override
    public byte[] answer(int word, long argument) {
        if (others.isWord(word)) {
            return others.answer(word, argument);
        }
        return (word == SAFE ? safe() : backup(argument)).getBytes(StandardCharsets.UTF_8);
    }

    private String safe() {
        return showsFacts.getAsBoolean()
                ? JsonRecords.write(facts.get()) + "\n"
                : ServerFacts.WORD + " is not executed because it is not in the whitelist.\n";
    }

    private String backup(long argument) {
        String text =
                new String(
                        ByteBuffer.allocate(Long.BYTES).putLong(argument).array(),
                        StandardCharsets.US_ASCII);
        if (!text.matches("[cs]\\d{7}")) {
            return BACKUP_WORD + " is only for zabra backup.\n";
        }
        facts.noteBackup(
                new Backup(Long.parseLong(text.substring(1)) * 1000, text.startsWith("c")));
        return NOTED;
    }
}
