package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.peer.access.RuleText.Block;
import zabra.peer.access.RuleText.Grant;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.KeeperFlags;
import zabra.protocol.Paths;
import zabra.tree.acl.IpAuthProvider;

/**
 * Decides what a client may do at a path. In a protected subtree, a client may do only what one of
 * its blocks allows. A decision walks the path once, and allocates nothing. Immutable.
 */
public final class Rules {
    /** Client libraries read these by themselves when they connect. Every block allows that. */
    public static final List<String> READ_BY_LIBRARIES =
            List.of("/zookeeper/config", KeeperFlags.PATH, "/keeper/api_version");

    private static final int NAMES_SHOWN_MAX = 3;

    private static final class Node {
        final Children<Node> children = new Children<>();
        final BlockNeeds subtree = new BlockNeeds();
        final BlockNeeds znode = new BlockNeeds();
        boolean isProtected;
        boolean protectsBelow;

        /** Whether a sequential create here could make a protected znode, or its ancestor. */
        boolean protectsNumbered;
    }

    private final Node root = new Node();
    private final List<String> protectedPaths;
    private final List<Block> blocks;
    private final Map<String, List<Integer>> blocksByLogin = new HashMap<>();
    private final Map<Network, List<Integer>> blocksByNetwork = new HashMap<>();
    private final Set<Integer> prefixLengths = new TreeSet<>();

    Rules(List<String> protectedPaths, List<Block> blocks) {
        this.protectedPaths = List.copyOf(protectedPaths);
        this.blocks = List.copyOf(blocks);
        protectedPaths.forEach(this::protect);
        for (int block = 0; block < blocks.size(); block++) {
            for (String client : blocks.get(block).clients()) {
                blocksOfClient(client).add(block);
            }
            for (Grant grant : blocks.get(block).grants()) {
                add(block, grant);
            }
        }
        READ_BY_LIBRARIES.forEach(path -> add(blocks.size(), new Grant(path, false, Acl.READ)));
    }

    private List<Integer> blocksOfClient(String client) {
        if (!client.startsWith(IpAuthProvider.SCHEME + ":")) {
            return blocksByLogin.computeIfAbsent(client, _ -> new ArrayList<>());
        }
        Network network = Network.parse(client.split(":", 2)[1]).orElseThrow();
        prefixLengths.add(network.bits());
        return blocksByNetwork.computeIfAbsent(network, _ -> new ArrayList<>());
    }

    private static List<String> names(String path) {
        return path.equals(Paths.ROOT) ? List.of() : List.of(path.substring(1).split("/", -1));
    }

    private static Node child(Node parent, String name) {
        byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
        Node child = parent.children.get(utf8, 0, utf8.length);
        if (child == null) {
            child = new Node();
            parent.children.add(utf8, 0, utf8.length, child);
        }
        return child;
    }

    private void protect(String path) {
        Node node = root;
        for (String name : names(path)) {
            node.protectsBelow = true;
            node.protectsNumbered |= name.matches("(?s).*[0-9]{9}");
            node = child(node, name);
        }
        node.isProtected = true;
    }

    private void add(int block, Grant grant) {
        int above = Need.allowedAbove(grant.permissions());
        Node node = root;
        for (String name : names(grant.path())) {
            node.znode.add(block, above);
            node = child(node, name);
        }
        (grant.subtree() ? node.subtree : node.znode)
                .add(block, Need.allowedBy(grant.permissions(), grant.subtree()));
    }

    public List<String> protectedPaths() {
        return protectedPaths;
    }

    /** Whether a protect line names this path, or one of its ancestors. */
    boolean protects(String path) {
        return nodesTo(path).stream().anyMatch(node -> node.isProtected);
    }

    /** Whether a protect line names a path below this one. */
    public boolean protectsBelow(String path) {
        List<Node> nodes = nodesTo(path);
        return nodes.size() > names(path).size() && nodes.getLast().protectsBelow;
    }

    /** The nodes from the root towards a path, as far as the lines name them. */
    private List<Node> nodesTo(String path) {
        List<Node> nodes = new ArrayList<>(List.of(root));
        for (String name : names(path)) {
            byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
            Node child = nodes.getLast().children.get(utf8, 0, utf8.length);
            if (child == null) {
                break;
            }
            nodes.add(child);
        }
        return nodes;
    }

    public int blockCount() {
        return blocks.size();
    }

    /** The blocks of a client, in the form that the other methods take. */
    public int[] blocksOf(List<Id> identities) {
        Set<Integer> found = new TreeSet<>(blocksByLogin.getOrDefault("world:anyone", List.of()));
        for (Id id : identities) {
            if (id.scheme().equals(IpAuthProvider.SCHEME)) {
                for (Network address : Network.parse(id.id()).stream().toList()) {
                    for (int bits : prefixLengths) {
                        found.addAll(blocksByNetwork.getOrDefault(address.widen(bits), List.of()));
                    }
                }
            } else {
                found.addAll(blocksByLogin.getOrDefault(id.scheme() + ":" + id.id(), List.of()));
            }
        }
        if (!found.isEmpty()) {
            found.add(blocks.size());
        }
        return found.stream().mapToInt(Integer::intValue).toArray();
    }

    /**
     * Whether a client without a login, from any address, may create or delete children of the
     * root.
     */
    boolean letsStrangersChangeRoot() {
        return Stream.of("0.0.0.0/0", "::/0")
                .map(anywhere -> blocksOf(List.of(new Id(IpAuthProvider.SCHEME, anywhere))))
                .anyMatch(own ->
                        allows(own, "/any", Need.CREATE) || allows(own, "/any", Need.DELETE));
    }

    /** The blocks of a recorded client. The record has no hashes, so a digest name is enough. */
    public int[] blocksOf(ClientKey key) {
        Stream<String> withHashes =
                key.logins().stream()
                        .filter(login -> login.startsWith("digest:"))
                        .flatMap(login ->
                                blocks.stream()
                                        .flatMap(block -> block.clients().stream())
                                        .filter(client -> client.startsWith(login + ":")));
        return blocksOf(
                Stream.concat(key.identities().stream(), withHashes)
                        .map(identity -> identity.split(":", 2))
                        .filter(parts -> parts.length == 2)
                        .map(parts -> new Id(parts[0], parts[1]))
                        .toList());
    }

    /** Whether the need is allowed below this path, for znodes that no line names. */
    public boolean allowsInAnyChild(int[] own, String path, Need need) {
        return allows(own, need.reachesBelow() ? path : Paths.child(path, "."), need);
    }

    /** The name of a client's first block; empty if it has none. */
    String firstBlock(int[] own) {
        return own.length == 0 ? "" : blocks.get(own[0]).name();
    }

    public boolean allows(int[] own, String path, Need need) {
        byte[] utf8 = path.getBytes(StandardCharsets.UTF_8);
        return allows(own, utf8, 0, utf8.length, need);
    }

    /** The path is UTF-8, and need not be valid. An empty one is the root. */
    boolean allows(int[] own, byte[] path, int from, int end, Need need) {
        Node node = root;
        boolean isProtected = false;
        int at = end - from == 1 && path[from] == '/' ? end : from;
        while (!node.subtree.allow(own, need.bit())) {
            isProtected |= node.isProtected;
            if (at == end) {
                return isProtected
                        ? node.znode.allow(own, need.bit())
                        : allowsBelow(node, own, need);
            }
            int next = Children.nameEnd(path, at + 1, end);
            node = path[at] == '/' ? node.children.get(path, at + 1, next) : null;
            if (node == null) {
                return !isProtected;
            }
            at = next;
        }
        return true;
    }

    /** A request at an unprotected znode may reach into protected subtrees. */
    private static boolean allowsBelow(Node node, int[] own, Need need) {
        if (!need.reachesBelow()
                || !(need == Need.CREATE_SEQUENTIAL ? node.protectsNumbered : node.protectsBelow)) {
            return true;
        }
        Need below = need == Need.CREATE_SEQUENTIAL ? Need.CREATE : need;
        return node.children.all().stream()
                .allMatch(child ->
                        child.subtree.allow(own, below.bit())
                                || (!child.isProtected && allowsBelow(child, own, below)));
    }

    /** Says which rule allows or refuses the need. */
    public String explain(int[] own, String path, Need need) {
        if (allows(new int[0], path, need)) {
            return "no rule protects this path";
        }
        for (int block : own) {
            if (allows(new int[] {block}, path, need)) {
                return block == blocks.size()
                        ? "every client with a block may read what libraries need"
                        : "the block " + place(block) + " allows this";
            }
        }
        if (allows(own, path, need)) {
            return "several blocks together allow this";
        }
        String rule =
                protectedPaths.stream()
                        .filter(top -> Paths.isIn(path, top) || Paths.isIn(top, path))
                        .findFirst()
                        .orElse(Paths.ROOT);
        String why =
                own.length == 0
                        ? "no block names this client"
                        : "no line of "
                                + Arrays.stream(own, 0, Math.min(own.length - 1, NAMES_SHOWN_MAX))
                                        .mapToObj(this::place)
                                        .collect(Collectors.joining(", "))
                                + " gives "
                                + RuleText.words(need.permission())
                                + (need.reachesBelow() ? " on this whole subtree" : " here");
        return "protect " + rule + ": " + why;
    }

    private String place(int block) {
        return "[" + blocks.get(block).name() + "] (line " + blocks.get(block).line() + ")";
    }
}
