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
 * @param zxid the last zxid of the restored state. It is the same on every server
 * @param saved the name of the directory with the files from before, {@link #NOTHING} or {@link
 *     #UNDONE}
 */
public record RestoreMark(long zxid, String saved) {
    /** The server had no data before the restore. */
    public static final String NOTHING = "nothing";

    /** The server has gone back. */
    public static final String UNDONE = "undone";

    private static final String NAME = "restored";
    private static final int LENGTH_MAX = 64;
    private static final Pattern TEXT =
            Pattern.compile("0x([0-7]?\\p{XDigit}{1,15}) (saved-\\d+|nothing|undone)\n");

    /** Empty if the file is missing or damaged. */
    public static Optional<RestoreMark> read(Disk snapshots) throws IOException {
        if (!snapshots.exists(NAME)) {
            return Optional.empty();
        }
        try (DiskFile file = snapshots.openForRead(NAME)) {
            byte[] bytes = DiskFileStreams.input(file).readNBytes(LENGTH_MAX);
            Matcher text = TEXT.matcher(new String(bytes, StandardCharsets.US_ASCII));
            return text.matches()
                    ? Optional.of(new RestoreMark(Long.parseLong(text.group(1), 16), text.group(2)))
                    : Optional.empty();
        }
    }

    /** The file is durable when this returns. */
    public void write(Disk snapshots) throws IOException {
        String text = Zxid.toString(zxid) + " " + saved + "\n";
        DurableFiles.replace(snapshots, NAME, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Whether a server with this history still has the restored state, and has never served it. */
    public boolean isUnused(long lastZxid, long currentEpoch) {
        return !saved.equals(UNDONE) && lastZxid == zxid && currentEpoch <= Zxid.epoch(zxid);
    }
}
