package zabra.server.administration.load;

import java.util.ArrayList;
import java.util.List;

/** Groups paths by the subtrees that contain them. */
final class Subtrees {
    private static final int DEPTH_MAX = 6;

    private Subtrees() {}

    /** The ancestors of a path without the root, from the top, as deep as reports go. */
    static List<String> above(String path) {
        List<String> ancestors = new ArrayList<>();
        for (int end = path.indexOf('/', 1);
                end > 0 && ancestors.size() < DEPTH_MAX;
                end = path.indexOf('/', end + 1)) {
            ancestors.add(path.substring(0, end));
        }
        return ancestors;
    }

    /** The same, and the path itself. */
    static List<String> around(String path) {
        List<String> all = above(path);
        all.add(path);
        return all;
    }
}
