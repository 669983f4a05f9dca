package zabra.tools.access;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.admin.reports.AccessReports.Child;
import zabra.admin.reports.AccessReports.Children;
import zabra.admin.reports.AccessReports.Details;
import zabra.admin.review.ZnodeTree;
import zabra.protocol.Paths;

/** The znodes of a test. */
final class FakeTree implements ZnodeTree {
    final Map<String, Details> znodes = new TreeMap<>();

    /** Creates these znodes and their parents. A star at the end marks an ephemeral. */
    static FakeTree of(String paths) {
        FakeTree tree = new FakeTree();
        Stream.of(paths.split(" ", -1))
                .forEach(path -> tree.create(path.replace("*", ""), path.endsWith("*")));
        return tree;
    }

    private void create(String path, boolean ephemeral) {
        if (path.length() > 1) {
            create(Paths.parent(path), false);
            znodes.putIfAbsent(path, new Details("0x" + znodes.size(), 0, 1, ephemeral));
        }
    }

    @Override
    public Children children(String parent) {
        return new Children(
                znodes.keySet().stream()
                        .filter(path -> Paths.parent(path).equals(parent))
                        .map(path ->
                                new Child(
                                        Paths.name(path),
                                        znodes.keySet().stream()
                                                .filter(other -> Paths.isIn(other, path))
                                                .count(),
                                        Optional.ofNullable(znodes.get(path))))
                        .toList(),
                0);
    }
}
