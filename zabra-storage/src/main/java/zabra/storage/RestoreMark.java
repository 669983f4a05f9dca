package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Zxid;

/**
 * The file {@code restored} beside the snapshots. It names the last {@code zabra restore}, for
 * going back and for the server's messages. No decision of a server depends on it.
 *
 * <p>That file has two words. The file {@code restoredMode} repeats both words, and adds the mode.
 * That mode counts only while the words are the same, because a copied file may belong to another
 * restore.
 *
 * @param zxid the last zxid of the restored state. It is the same on every server
 * @param saved the name of the directory with the files from before, {@link #NOTHING} or {@link
 *     #UNDONE}
 */
public record RestoreMark(long zxid, String saved, Mode mode) {
    /** The {@code --mode} of a restore. */
    public enum Mode {
        EXACT("exact"),
        NEW_EPOCH("new-epoch"),
        /** The file {@code restoredMode} is missing or damaged, or belongs to another restore. */
        UNKNOWN("unknown");

        private final String word;

        Mode(String word) {
            this.word = word;
        }
    }

    /** The server had no data before the restore. */
    public static final String NOTHING = "nothing";

    /** The server has gone back. */
    public static final String UNDONE = "undone";

    private static final String NAME = "restored";
    private static final String MODE_NAME = "restoredMode";
    private static final int LENGTH_MAX = 64;
    private static final Pattern TEXT =
            Pattern.compile("0x([0-7]?\\p{XDigit}{1,15}) (saved-\\d+|nothing|undone)\n");

    /** Empty if the file is missing or damaged. */
    public static Optional<RestoreMark> read(Disk snapshots) throws IOException {
        Matcher text = TEXT.matcher(read(snapshots, NAME));
        if (!text.matches()) {
            return Optional.empty();
        }
        long zxid = Long.parseLong(text.group(1), 16);
        String withMode = read(snapshots, MODE_NAME);
        for (Mode mode : Mode.values()) {
            RestoreMark mark = new RestoreMark(zxid, text.group(2), mode);
            if (mark.textWithMode().equals(withMode)) {
                return Optional.of(mark);
            }
        }
        return Optional.of(new RestoreMark(zxid, text.group(2), Mode.UNKNOWN));
    }

    private static String read(Disk snapshots, String name) throws IOException {
        if (!snapshots.exists(name)) {
            return "";
        }
        try (DiskFile file = snapshots.openForRead(name)) {
            byte[] bytes = DiskFileStreams.input(file).readNBytes(LENGTH_MAX);
            return new String(bytes, StandardCharsets.US_ASCII);
        }
    }

    /** Both files are durable when this returns. */
    public void write(Disk snapshots) throws IOException {
        DurableFiles.replace(
                snapshots, MODE_NAME, textWithMode().getBytes(StandardCharsets.US_ASCII));
        DurableFiles.replace(snapshots, NAME, (words() + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private String words() {
        return Zxid.toString(zxid) + " " + saved;
    }

    private String textWithMode() {
        return words() + " " + mode.word + "\n";
    }

    /** Whether the server has gone back from the restore. */
    public boolean isUndone() {
        return saved.equals(UNDONE);
    }

    /** Whether a server with this last transaction has the restored state, and no later write. */
    public boolean isLast(long lastZxid) {
        return !isUndone() && lastZxid == zxid;
    }

    /** Whether a server with this history still has the restored state, and has never served it. */
    public boolean isUnused(long lastZxid, long currentEpoch) {
        return isLast(lastZxid) && currentEpoch <= Zxid.epoch(zxid);
    }
}
