package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Slice;

/**
 * Decides which limits and stats znodes a client may write. Zabra ignores invalid ones, but they
 * end a ZooKeeper up to 3.9.6, which may be in the same ensemble or get the data later.
 */
public final class QuotaZnodes {
    private static final String BELOW_ROOT = QuotaTable.ROOT + "/";

    /** Tools write a second "=" before the hard limits. What follows it is ignored. */
    private static final Pattern ENTRY = Pattern.compile("[^=,;]++=++([^=,;]++)[^,;]*+[,;]*+");

    private static final Pattern NO_ENTRY = Pattern.compile("[,;]*+");

    private QuotaZnodes() {}

    /** Whether the znode may have this data, which may be null. True for all other znodes. */
    public static boolean mayHave(String path, Slice data) {
        if (!path.startsWith(BELOW_ROOT)
                || !(path.endsWith(QuotaTable.LIMITS) || path.endsWith(QuotaTable.STATS))) {
            return true;
        }
        return data != null
                && !QuotaTable.limited(path).isEmpty()
                && isValid(new String(data.toByteArray(), StandardCharsets.UTF_8));
    }

    private static boolean isValid(String text) {
        Matcher entry = ENTRY.matcher(text);
        for (int at = 0; at < text.length(); at = entry.end()) {
            if (!entry.region(at, text.length()).lookingAt()) {
                return NO_ENTRY.matcher(text).matches();
            }
            try {
                Long.parseLong(entry.group(1));
            } catch (NumberFormatException e) {
                return false;
            }
        }
        return true;
    }
}
