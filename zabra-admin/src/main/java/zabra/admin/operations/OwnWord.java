package zabra.admin.operations;

import java.util.Locale;

/** Zabra's own four-letter words. Each stands for an operation, and works without a quorum. */
public enum OwnWord {
    SAFE,
    MYID,

    /** Eight characters follow: see {@link #backupNotice}. */
    BKUP;

    /** The answer to {@link #BKUP}. The other words are answered with JSON. */
    public static final String NOTED = "noted\n";

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Operation<?, ?> operation() {
        return switch (this) {
            case SAFE -> Operations.FACTS;
            case MYID -> Operations.MYID;
            case BKUP -> Operations.NOTE_BACKUP;
        };
    }

    /** What a backup sends for {@link Operations#NOTE_BACKUP} and its other notes. */
    public static String backupNotice(Call<?> note) {
        return BKUP.text() + note.arguments().substring(1);
    }
}
