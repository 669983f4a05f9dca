package zabra.tools.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import zabra.admin.reports.AccessReports;

/** Guesses from the order of creation which znodes an application made at its first start. */
final class CreationOrder {
    private static final long START_MILLIS = 60_000;
    private static final long NEXT_REQUEST_MILLIS = 1_000;

    /** A wrong guess must not give much away. */
    private static final int ZNODES_MAX = 2;

    private record Created(UseTree<User> node, long znodes, AccessReports.Details details) {
        static Optional<Created> of(UseTree<User> node) {
            return node.znode.flatMap(znode ->
                    znode.details().map(details -> new Created(node, znode.znodes(), details)));
        }

        long zxid() {
            return Long.parseUnsignedLong(details.czxid().substring(2), 16);
        }

        boolean isEmpty() {
            return znodes == 1 && details.bytes() == 0;
        }

        long millisTo(Created other) {
            return Math.abs(details.time() - other.details.time());
        }
    }

    private CreationOrder() {}

    /** The lasting children, in the order of their names. */
    private static List<Created> children(UseTree<User> parent) {
        return parent.children.values().stream()
                .filter(node -> !node.isEphemeral())
                .flatMap(node -> Created.of(node).stream())
                .toList();
    }

    /**
     * Whether a znode was made for these clients: they use its first child, and a second one from
     * its first minute. Its unused znodes must also be empty, unless several members all have
     * ephemerals in both children.
     */
    static boolean isMadeFor(UseTree<User> parent, Set<User> members) {
        Optional<Created> top = Created.of(parent);
        List<Created> all = children(parent);
        Predicate<Created> isUsed = each -> each.node.hasAny(members, -1);
        List<Created> early =
                all.stream()
                        .filter(isUsed)
                        .filter(each ->
                                top.filter(one -> one.millisTo(each) <= START_MILLIS).isPresent())
                        .toList();
        long first = all.stream().mapToLong(Created::zxid).min().orElse(0);
        if (!parent.isListed()
                || early.size() < 2
                || early.stream().noneMatch(each -> each.zxid() == first)) {
            return false;
        }
        boolean meetTwice =
                members.size() > 1
                        && early.stream()
                                        .filter(each ->
                                                new OwnedSubtree(each.node, members)
                                                        .isMeetingPlace())
                                        .count()
                                > 1;
        return meetTwice
                || parent.children.values().stream()
                        .allMatch(child -> isUsedOrEmpty(child, members));
    }

    private static boolean isUsedOrEmpty(UseTree<User> node, Set<User> members) {
        if (!node.hasAny(members, -1)) {
            return node.znode.isEmpty() || Created.of(node).filter(Created::isEmpty).isPresent();
        }
        return node.isFilledBy(members, Set.of())
                || (node.isListed()
                        && node.children.values().stream()
                                .allMatch(child -> isUsedOrEmpty(child, members)));
    }

    /**
     * The small children that were created between two of the application's own, and the empty ones
     * that were created right beside one.
     *
     * @param free whether no other application has a claim to a child
     */
    static List<UseTree<User>> createdWith(
            List<UseTree<User>> own, UseTree<User> parent, Predicate<UseTree<User>> free) {
        List<Created> byName = children(parent);
        List<Created> order =
                byName.stream().sorted(Comparator.comparingLong(Created::zxid)).toList();
        Set<UseTree<User>> owned = Set.copyOf(own);
        Predicate<Created> isOwn = each -> owned.contains(each.node);
        if (order.stream().filter(isOwn).toList().equals(byName.stream().filter(isOwn).toList())) {
            // An import creates the znodes of all applications in the order of their names.
            return List.of();
        }
        List<Created> found = new ArrayList<>();
        List<Created> between = new ArrayList<>();
        Created before = null;
        for (int i = 0; i < order.size(); i++) {
            Created each = order.get(i);
            if (isOwn.test(each)) {
                if (before != null && before.millisTo(each) <= START_MILLIS) {
                    found.addAll(between);
                }
                between.clear();
                before = each;
            } else if (!free.test(each.node) || each.node.isChanged()) {
                // Another application was starting at the same time.
                before = null;
            } else if (each.isEmpty()
                    && order.subList(Math.max(0, i - 1), Math.min(order.size(), i + 2)).stream()
                            .anyMatch(next ->
                                    isOwn.test(next)
                                            && next.millisTo(each) <= NEXT_REQUEST_MILLIS)) {
                found.add(each);
            } else if (each.znodes <= ZNODES_MAX) {
                between.add(each);
            }
        }
        return found.stream().map(Created::node).toList();
    }
}
