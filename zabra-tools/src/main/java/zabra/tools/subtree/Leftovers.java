package zabra.tools.subtree;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the znodes that an undo does not put back, and says what the user can do about them. */
public final class Leftovers {
    /** Why a znode is not as it was. */
    enum Reason {
        NAME_IN_USE(
                "Znodes whose names now belong to newer znodes",
                "Run this command again when the application has deleted the newer znodes."),
        DELETED_TWICE(
                "Znodes that had the same name as an older deleted znode",
                "Take back the later run of deletes alone, with --accident or --since."),
        OTHER_VALUE(
                "Znodes that keep other data or another ACL",
                "Compare the values with --values. To discard the present values, add"
                        + " --overwrite."),
        OTHER_SEQUENTIAL(
                "Sequential znodes that have other data now",
                "They may be new jobs of a queue, which --overwrite would destroy. Compare the"
                        + " values with --values."),
        DELETED_AGAIN(
                "Znodes that another session has deleted again",
                "To bring one back, undo only its path, with --at."),
        HAS_CHILDREN(
                "Znodes that stay, because other sessions have children in them",
                "To delete those children too, add --delete. Ephemerals always stay."),
        JUST_CREATED(
                "Znodes that another client has created during the undo",
                "Run this command again to compare them.");

        private final String title;
        private final String advice;

        Reason(String title, String advice) {
            this.title = title;
            this.advice = advice;
        }
    }

    private final Map<Reason, Long> counts = new EnumMap<>(Reason.class);
    private final Map<Reason, String> firstPaths = new EnumMap<>(Reason.class);

    void add(Reason reason, String path) {
        counts.merge(reason, 1L, Long::sum);
        firstPaths.putIfAbsent(reason, path);
    }

    public long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** One line for each reason. */
    public List<String> lines() {
        return counts.keySet().stream()
                .map(reason ->
                        "%s: %d, such as %s. %s"
                                .formatted(
                                        reason.title,
                                        counts.get(reason),
                                        firstPaths.get(reason),
                                        reason.advice))
                .toList();
    }
}
