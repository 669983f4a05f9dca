package zabra.admin.review;

import java.util.List;
import java.util.stream.Stream;

/** Lists paths or clients in a warning. */
public final class NameList {
    private static final int NAMES_MAX = 12;

    private NameList() {}

    /** The first names, and the number of the others. */
    public static String of(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return String.join(", ", all.subList(0, Math.min(all.size(), NAMES_MAX)))
                + (all.size() > NAMES_MAX ? " and " + (all.size() - NAMES_MAX) + " more" : "");
    }
}
