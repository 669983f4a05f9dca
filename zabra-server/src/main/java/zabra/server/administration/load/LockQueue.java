package zabra.server.administration.load;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import zabra.peer.load.Accounting;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/** The ephemeral sequential children of a znode, as the queue of a lock or an election. */
final class LockQueue {
    /** The tree lock is held while the children are read, so a larger parent is not examined. */
    private static final int CHILDREN_MAX = 20_000;

    private static final int SEQUENCE_DIGITS = 10;

    /** The names of readers in the locks of Curator, Kazoo and ZooKeeper's manual. */
    private static final Pattern READER = Pattern.compile("(__READ__|__rlock__|\\bread-)\\d+$");

    private static final Pattern LEASE = Pattern.compile("\\blease-\\d+$");

    /**
     * @param name its end, if it is very long
     * @param since when it was created, in milliseconds since the epoch
     */
    record Entry(String name, long czxid, long sessionId, long since) {}

    private LockQueue() {}

    /** In any order; null if the znode has too many children. The caller holds the tree lock. */
    static List<Entry> read(DataTree tree, String path) {
        ZnodeView parent = new ZnodeView();
        ZnodeView child = new ZnodeView();
        List<Entry> entries = new ArrayList<>();
        if (!tree.find(path, parent)) {
            return entries;
        }
        if (parent.childCount() > CHILDREN_MAX) {
            return null;
        }
        tree.children(
                parent,
                child,
                (utf8, offset, length) -> {
                    if (child.isEphemeral()
                            && sequence(utf8, offset, length) <= parent.storedCversion()) {
                        int kept = Math.min(length, Accounting.TEXT_MAX);
                        entries.add(
                                new Entry(
                                        new String(
                                                utf8,
                                                offset + length - kept,
                                                kept,
                                                StandardCharsets.UTF_8),
                                        child.czxid(),
                                        child.ephemeralOwner(),
                                        child.ctime()));
                    }
                });
        return entries;
    }

    /** The number at the end of a name; larger than any counter if there is none. */
    private static long sequence(byte[] utf8, int offset, int length) {
        int digits = 0;
        while (digits < Math.min(length, SEQUENCE_DIGITS)
                && Character.isDigit(utf8[offset + length - 1 - digits])) {
            digits++;
        }
        return digits < SEQUENCE_DIGITS
                ? Long.MAX_VALUE
                : Long.parseLong(
                        new String(
                                utf8, offset + length - digits, digits, StandardCharsets.US_ASCII));
    }

    /** By the sequence number. A writer that also reads may have the same number twice. */
    static List<Entry> sorted(List<Entry> entries) {
        return entries.stream()
                .sorted(
                        Comparator.comparing((Entry each) ->
                                        each.name()
                                                .substring(each.name().length() - SEQUENCE_DIGITS))
                                .thenComparingLong(Entry::czxid))
                .toList();
    }

    /**
     * Only its clients know how many leases a semaphore grants, so a lease is neither holder nor
     * waiting.
     */
    static String role(List<Entry> sorted, int index) {
        if (LEASE.matcher(sorted.get(index).name()).find()) {
            return "lease";
        }
        boolean holds =
                index == 0
                        || sorted.subList(0, index + 1).stream()
                                .allMatch(each -> READER.matcher(each.name()).find());
        return holds ? "holder" : "waiting";
    }
}
