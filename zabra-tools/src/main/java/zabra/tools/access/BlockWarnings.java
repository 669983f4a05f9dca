package zabra.tools.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.review.NameList;
import zabra.peer.access.Rules;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.tools.access.Standbys.Standby;

/**
 * Names each guess of a suggestion, and what fails if the guess is wrong. It adds the lines for the
 * other choice to the blocks, as comments.
 */
final class BlockWarnings {
    private final UseTree<User> root;
    private final List<Block> blocks;
    private final Map<User, List<Block>> blocksByUser = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    private BlockWarnings(UseTree<User> root, List<Block> blocks) {
        this.root = root;
        this.blocks = blocks;
        blocks.forEach(block ->
                block.members.forEach(user ->
                        blocksByUser.computeIfAbsent(user, _ -> new ArrayList<>()).add(block)));
    }

    static List<String> of(UseTree<User> root, List<Block> blocks, List<Standby> standbys) {
        BlockWarnings all = new BlockWarnings(root, blocks);
        all.nameStandbys(standbys);
        for (Block block : blocks) {
            all.nameUnusedGrants(block);
            all.nameOverlaps(block);
            all.nameUnequalMembers(block);
            all.nameParents(block);
            all.nameOtherGrants(block);
        }
        return all.warnings;
    }

    private List<Block> blocksOf(User user) {
        return blocksByUser.getOrDefault(user, List.of());
    }

    private void nameStandbys(List<Standby> standbys) {
        for (Block block : blocks) {
            List<Standby> own =
                    standbys.stream().filter(each -> block.owns(each.place().path)).toList();
            nameStandbys(
                    block,
                    own.stream()
                            .filter(each -> each.likely() && block.members.contains(each.user()))
                            .toList(),
                    "It is in that block, so it can take over. Remove it if it only observes.");
            nameStandbys(
                    block,
                    own.stream()
                            .filter(each ->
                                    blocksOf(each.user()).stream()
                                            .noneMatch(one -> one.owns(each.place().path)))
                            .toList(),
                    "It CANNOT take over, unless you add it to that block.");
        }
    }

    private void nameStandbys(Block block, List<Standby> standbys, String result) {
        if (!standbys.isEmpty()) {
            warnings.add(
                    "Possible standby of "
                            + block.heading()
                            + ": "
                            + NameList.of(standbys.stream().map(each -> each.user().identity()))
                            + ", which looks at "
                            + NameList.of(standbys.stream().map(Standby::watched))
                            + ". "
                            + result);
        }
    }

    private void nameUnusedGrants(Block block) {
        List<String> unused =
                block.owned.stream()
                        .flatMap(node -> unused(node, block.members))
                        .sorted(Comparator.comparingInt(path -> path.split("/", -1).length))
                        .toList();
        if (!unused.isEmpty()) {
            warnings.add(
                    block.heading()
                            + " gets znodes that it has not used. Check that they are its own: "
                            + NameList.of(unused.stream())
                            + ".");
        }
    }

    private static Stream<String> unused(UseTree<User> node, Set<User> members) {
        if (!node.hasAny(members, -1)) {
            return node.znode.isEmpty() || node.isEphemeral() ? Stream.of() : Stream.of(node.path);
        }
        return node.children.values().stream().flatMap(child -> unused(child, members));
    }

    private void nameOverlaps(Block block) {
        List<String> covered =
                blocks.stream()
                        .filter(other -> !other.members.containsAll(block.members))
                        .flatMap(other -> other.owned.stream())
                        .map(node -> node.path)
                        .filter(block::owns)
                        .toList();
        if (!covered.isEmpty()) {
            warnings.add(
                    block.heading()
                            + " also covers subtrees of other blocks: "
                            + NameList.of(covered.stream())
                            + ".");
        }
    }

    private void nameUnequalMembers(Block block) {
        List<String> more =
                block.members.stream()
                        .flatMap(user -> blocksOf(user).stream())
                        .distinct()
                        .filter(other -> !other.members.containsAll(block.members))
                        .map(Block::heading)
                        .toList();
        if (!more.isEmpty() && !block.owned.isEmpty()) {
            warnings.add(
                    "Only some clients of "
                            + block.heading()
                            + " are also in "
                            + NameList.of(more.stream())
                            + ". If these blocks are one application, join them, or a failover is"
                            + " refused.");
        }
    }

    private void nameParents(Block block) {
        Map<String, Long> parents =
                block.owned.stream()
                        .collect(
                                Collectors.groupingBy(
                                        node -> Paths.parent(node.path),
                                        TreeMap::new,
                                        Collectors.counting()));
        parents.remove(Paths.ROOT, 1L);
        List.copyOf(parents.keySet()).stream()
                .flatMap(BlockWarnings::withAncestors)
                .filter(path -> usesSeveralChildren(block, path))
                .forEach(path -> parents.putIfAbsent(path, 0L));
        parents.keySet()
                .forEach(parent -> {
                    List<String> unused =
                            root.find(parent).children.values().stream()
                                    .filter(child ->
                                            child.znode.isPresent()
                                                    && !UseTree.isSystem(child.path)
                                                    && !child.isChanged())
                                    .map(child -> child.path)
                                    .filter(path ->
                                            blocks.stream().noneMatch(other -> other.owns(path)))
                                    .toList();
                    warnings.add(
                            block.heading()
                                    + " gets only a part of "
                                    + parent
                                    + ", which may hold other applications. A restart, a failover"
                                    + " or new work FAILS if it needs "
                                    + (unused.isEmpty()
                                            ? ""
                                            : NameList.of(unused.stream()) + " or ")
                                    + "a new znode outside its subtrees.");
                    (parent.equals(Paths.ROOT) ? unused : freeAncestors(parent, block))
                            .forEach(path ->
                                    block.offers.put(
                                            new Grant(path, true, Acl.ALL),
                                            "if all of it belongs to this application"));
                });
    }

    private boolean usesSeveralChildren(Block block, String path) {
        return root.find(path).children.values().stream()
                        .filter(child -> child.hasAny(block.members, -1))
                        .count()
                > 1;
    }

    /** Without the root. */
    private static Stream<String> withAncestors(String path) {
        return Stream.iterate(path, each -> !each.equals(Paths.ROOT), Paths::parent);
    }

    /** This path and its ancestors, as far as no other client changes them. */
    private List<String> freeAncestors(String path, Block block) {
        return withAncestors(path)
                .takeWhile(each ->
                        each.equals(path)
                                || block.members.containsAll(
                                        UseTree.having(root.find(each).total, UseTree.CHANGES)))
                .toList();
    }

    private void nameOtherGrants(Block block) {
        List<String> read =
                block.others.stream()
                        .filter(grant -> grant.permissions() == Acl.READ)
                        .map(Grant::path)
                        .filter(path ->
                                !UseTree.isSystem(path) && !Rules.READ_BY_LIBRARIES.contains(path))
                        .toList();
        if (!read.isEmpty()) {
            warnings.add(
                    block.heading()
                            + " has only read "
                            + NameList.of(read.stream())
                            + ", so it cannot change anything there.");
        }
        if (block.others.stream()
                .anyMatch(grant -> grant.subtree() && grant.path().equals(Paths.ROOT))) {
            warnings.add(
                    block.heading()
                            + " has a subtree line for /, which covers all other applications.");
        }
    }
}
