package zabra.tools.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.Paths;

/** A suggested block. */
final class Block {
    final Set<User> members;

    /** The subtrees in which the members may do everything. */
    final List<UseTree<User>> owned = new ArrayList<>();

    final Set<Grant> others = new TreeSet<>(Grant.ORDER);

    /** Lines that a person may want to add, with the condition for each. */
    final Map<Grant, String> offers = new TreeMap<>(Grant.ORDER);

    String name = "";

    private Block(Set<User> members) {
        this.members = members;
    }

    /** Returns one block for each application, and one for the clients with equal other lines. */
    static List<Block> allOf(UseTree<User> root, Set<User> users) {
        Map<List<Object>, Block> applications = new LinkedHashMap<>();
        Map<User, Set<String>> paths = new HashMap<>();
        for (OwnedSubtree each : Ownership.of(root)) {
            Block block =
                    applications.computeIfAbsent(
                            List.of(each.application(), each.members()),
                            _ -> new Block(each.members()));
            block.owned.add(each.node());
            block.name = block.owned.size() == 1 ? each.node().path : each.application();
            each.members()
                    .forEach(user ->
                            paths.computeIfAbsent(user, _ -> new TreeSet<>())
                                    .add(each.node().path));
        }
        Map<User, Set<Grant>> left = new LinkedHashMap<>();
        users.forEach(user ->
                left.put(user, OtherGrants.of(root, user, paths.getOrDefault(user, Set.of()))));
        List<Block> blocks = new ArrayList<>(applications.values());
        for (Block block : blocks) {
            block.owned.sort(Comparator.comparing(node -> node.path));
            if (block.members.size() == 1
                    || block.members.stream()
                            .allMatch(user ->
                                    paths.getOrDefault(user, Set.of()).size()
                                            == block.owned.size())) {
                block.share(left);
            }
        }
        Map<Set<Grant>, Set<User>> readers = new LinkedHashMap<>();
        left.forEach((user, grants) ->
                readers.computeIfAbsent(grants, _ -> new LinkedHashSet<>()).add(user));
        readers.remove(Set.<Grant>of());
        readers.forEach((grants, members) -> {
            Block block = new Block(members);
            block.others.addAll(grants);
            block.name =
                    block.others.stream()
                            .filter(Grant::subtree)
                            .findFirst()
                            .map(grant -> grant.path() + "-readers")
                            .orElse("/visitors");
            blocks.add(block);
        });
        return named(blocks);
    }

    /** Gives all members the other lines of the active one, if that member needs all of them. */
    private void share(Map<User, Set<Grant>> left) {
        Set<Grant> all = new LinkedHashSet<>();
        members.forEach(user -> all.addAll(left.getOrDefault(user, Set.of())));
        if (members.stream().anyMatch(user -> all.equals(left.get(user)))) {
            others.addAll(all);
            members.forEach(left::remove);
        }
    }

    /** Turns the path in each block's name into a valid and unique name. */
    private static List<Block> named(List<Block> blocks) {
        Map<String, Block> byName = new TreeMap<>();
        for (Block block : blocks) {
            String word =
                    Paths.name(block.name)
                            .replaceAll("[^A-Za-z0-9_.-]", "")
                            .replaceFirst("^[_.-]+", "");
            String name =
                    word.isEmpty() ? "clients" : word.substring(0, Math.min(word.length(), 48));
            block.name = name;
            for (int number = 2; byName.putIfAbsent(block.name, block) != null; number++) {
                block.name = name + "-" + number;
            }
        }
        return List.copyOf(byName.values());
    }

    boolean owns(String path) {
        return owned.stream().anyMatch(node -> Paths.isIn(path, node.path));
    }

    String heading() {
        return "[" + name + "]";
    }
}
