package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * The access rules of a tree, for commands that must say which rules will be in force.
 *
 * @param text the data of {@link StoredAccess#PATH}; empty if that znode is missing or has no
 *     effect
 * @param changedMillis the znode's time, at which a trial has begun
 */
public record TreeRules(String text, long changedMillis) {

    public static final TreeRules NONE = new TreeRules("", 0);

    private static final int PATHS_MAX = 3;

    /** From the data of a znode that is not ephemeral. */
    public static TreeRules of(byte @Nullable [] data, long changedMillis) {
        String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
        return StoredAccess.isOwn(text) ? new TreeRules(text, changedMillis) : NONE;
    }

    public static TreeRules of(DataTree tree) {
        ZnodeView znode = new ZnodeView();
        if (!tree.find(StoredAccess.PATH, znode)
                || znode.isEphemeral()
                || znode.dataLength() <= 0) {
            return NONE;
        }
        int from = znode.dataOffset();
        return of(
                Arrays.copyOfRange(znode.dataArray(), from, from + znode.dataLength()),
                znode.mtime());
    }

    private StoredAccess stored() {
        return text.isEmpty() ? StoredAccess.NONE : StoredAccess.parse(text);
    }

    /** Whether both refuse the same. A record or a rehearsal makes no difference. */
    public boolean enforcesSameAs(TreeRules other) {
        try {
            return stored().confirmed().equals(other.stored().confirmed())
                    && stored().trial().equals(other.stored().trial());
        } catch (IllegalArgumentException e) {
            return text.equals(other.text);
        }
    }

    /** Whether the rules in force, or those that follow a trial, can refuse anybody this path. */
    public boolean protects(String path) {
        try {
            StoredAccess stored = stored();
            return Stream.concat(
                            stored.confirmed().stream(),
                            stored.trial().map(StoredAccess.Trial::rules).stream())
                    .anyMatch(rules -> RuleText.parse(rules).protects(path));
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    public boolean enforces() {
        return !enforcesSameAs(NONE);
    }

    /** For example {@code none}, or {@code 2 blocks for /}. It names no client. */
    public String describe() {
        return describe(PATHS_MAX);
    }

    /** The same for everybody: it names no znode but the root. */
    public String describeWithoutNames() {
        return describe(0);
    }

    private String describe(int pathsMax) {
        try {
            StoredAccess stored = stored();
            String lasting =
                    stored.confirmed().map(rules -> describe(rules, pathsMax)).orElse("none");
            return stored.trial()
                    .map(trial ->
                            describe(trial.rules(), pathsMax)
                                    + ", on trial until "
                                    + Instant.ofEpochMilli(changedMillis)
                                            .plusMillis(trial.timeoutMillis())
                                            .truncatedTo(ChronoUnit.SECONDS)
                                    + ", and then "
                                    + lasting)
                    .orElse(lasting);
        } catch (IllegalArgumentException e) {
            return "unreadable, so only administrators have access";
        }
    }

    /** The same for one text of rules. */
    public static String describe(String text) {
        return describe(text, PATHS_MAX);
    }

    private static String describe(String text, int pathsMax) {
        Rules rules = RuleText.parse(text);
        List<String> paths = rules.protectedPaths();
        return (rules.blockCount() == 1 ? "1 block" : rules.blockCount() + " blocks")
                + " for "
                + (paths.size() > pathsMax && !paths.equals(List.of(Paths.ROOT))
                        ? paths.size() + (paths.size() == 1 ? " subtree" : " subtrees")
                        : Printable.line(String.join(", ", paths)));
    }
}
