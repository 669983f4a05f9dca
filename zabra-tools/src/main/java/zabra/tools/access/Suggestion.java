package zabra.tools.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.peer.access.ClientKey;
import zabra.peer.access.Need;
import zabra.peer.access.Network;
import zabra.peer.access.RuleText;
import zabra.peer.access.Rules;
import zabra.peer.access.UseRecord;
import zabra.peer.access.Words;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tools.access.Placement.Grant;
import zabra.tools.access.Placement.Grants;

/**
 * Writes the rules that allow all recorded uses: one block for the clients with the same subtrees.
 */
public final class Suggestion {
    /** A block with more addresses than this names their networks. */
    private static final int ADDRESSES_MAX = 8;

    private static final int NEIGHBOURS_MIN = 3;

    /**
     * Whom a client line names.
     *
     * @param note what the line cannot check; empty for nothing
     */
    private record User(String identity, String note) {
        Optional<Network> network() {
            return identity.startsWith("ip:")
                    ? Network.parse(identity.substring(3))
                    : Optional.empty();
        }
    }

    private record Block(List<User> users, Grants grants) {}

    private final UseTree<User> uses = new UseTree<>(Paths.ROOT);
    private final Set<User> users = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<Block> blocks;

    public Suggestion(List<UseRecord.Client> clients) {
        clients.forEach(this::add);
        Map<Object, Block> byGrants = new LinkedHashMap<>();
        Map<User, Grants> placed = Placement.of(uses);
        for (User user : users) {
            Grants grants = placed.getOrDefault(user, new Grants());
            if (grants.subtrees().isEmpty() && grants.znodes().isEmpty()) {
                // Only a block allows what libraries read.
                grants.znodes()
                        .put(
                                Rules.READ_BY_LIBRARIES.getFirst(),
                                new Grant(Acl.READ, Need.READ.bit(), 0));
            }
            Block block =
                    byGrants.computeIfAbsent(
                            kind(grants), _ -> new Block(new ArrayList<>(), new Grants()));
            block.users.add(user);
            block.grants.addAll(grants);
        }
        blocks = byGrants.values().stream().sorted(Comparator.comparing(Suggestion::name)).toList();
        blocks.forEach(this::warnAbout);
    }

    private void add(UseRecord.Client client) {
        if (client.logins().contains(ClientKey.ADMINISTRATOR) || client.uses().isEmpty()) {
            return;
        }
        Optional<User> user = user(client.key());
        if (user.isEmpty()) {
            warnings.add(
                    client.logins().contains(ClientKey.ANY_LOGIN)
                            ? "The record was too full to tell some clients apart. No block names"
                                    + " them."
                            : "Users of the console have no address, and no block names them.");
            return;
        }
        users.add(user.get());
        int reading = Need.READ.bit() | Need.WATCH.bit() | Need.STAT.bit();
        for (UseRecord.Use use : client.uses()) {
            boolean ofLibraries = Rules.READ_BY_LIBRARIES.contains(use.path());
            int here = Need.of(use.here()) & (ofLibraries ? ~reading : -1);
            if (here != 0 || !use.below().isEmpty()) {
                uses.add(
                        user.get(),
                        new UseRecord.Use(use.path(), Need.words(here), use.below(), use.last()));
            }
        }
    }

    /**
     * A login stays the same when the address changes. Several programs may share a certificate.
     */
    private static Optional<User> user(ClientKey key) {
        Optional<String> login =
                Stream.of("sasl:", "san:", "x509:")
                        .flatMap(scheme ->
                                key.logins().stream().filter(one -> one.startsWith(scheme)))
                        .filter(one -> !one.endsWith(":*"))
                        .findFirst();
        String note = String.join(" ", key.logins());
        return login.map(one -> new User(one, ""))
                .or(() -> key.network().map(network -> new User(network.identity(), note)));
    }

    /** Clients with the same subtrees are one application, even if some also look at a znode. */
    private static Object kind(Grants grants) {
        Map<String, Integer> permissions = new TreeMap<>();
        (grants.subtrees().isEmpty() ? grants.znodes() : grants.subtrees())
                .forEach((path, grant) -> permissions.put(path, grant.permissions()));
        return List.of(grants.subtrees().isEmpty(), permissions);
    }

    private void warnAbout(Block block) {
        for (User user : block.users) {
            if (user.network().isPresent()) {
                warnings.add(
                        "Some clients have only an address. A pod or a virtual machine may get"
                                + " another one: then name its network, or let the client log in.");
            }
            if (user.note.contains("digest:")) {
                warnings.add(
                        "A client with a digest login is named by its address, so EVERY program at"
                                + " that address gets its permissions. To require its password, see"
                                + " docs/access.md#clients-with-a-digest-login");
            }
            if (user.note.equals(ClientKey.ANY_LOGIN)
                    || !user.network().map(Network::isSingle).orElse(true)) {
                warnings.add("The record was full, so it has merged some addresses or logins.");
            }
        }
        if (block.grants.subtrees().containsKey(Paths.ROOT)) {
            warnings.add("A block has a subtree line for /, which covers all other applications.");
        }
    }

    /** What the reader must check, beyond what holds for every suggestion. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public int blockCount() {
        return blocks.size();
    }

    /** The rules, without a heading. */
    public String text() {
        Set<String> names = new TreeSet<>();
        StringBuilder text = new StringBuilder("protect /\n");
        for (Block block : blocks) {
            String name = name(block);
            for (int number = 2; !names.add(name); number++) {
                name = name(block) + "-" + number;
            }
            text.append("\n[").append(name).append("]\n");
            clients(block)
                    .forEach((client, note) ->
                            text.append(line("client " + Words.quote(client), note)));
            block.grants
                    .subtrees()
                    .forEach((path, grant) -> text.append(line("subtree", path, grant)));
            block.grants.znodes().forEach((path, grant) -> text.append(line("znode", path, grant)));
        }
        return text.toString();
    }

    /** After the subtree in which the block may do most. */
    private static String name(Block block) {
        Map<String, Grant> grants = block.grants.subtrees();
        Optional<Map.Entry<String, Grant>> main =
                grants.entrySet().stream()
                        .max(
                                Comparator.comparingInt(
                                        each -> Integer.bitCount(each.getValue().permissions())));
        if (main.isEmpty()) {
            return "visitors";
        }
        String name =
                Paths.name(main.get().getKey())
                        .replaceAll("[^A-Za-z0-9_.-]", "")
                        .replaceFirst("^[_.-]+", "");
        return (name.isEmpty() ? "clients" : name.substring(0, Math.min(name.length(), 40)))
                + (main.get().getValue().permissions() == Acl.READ ? "-readers" : "");
    }

    /** The client lines, with their comments. */
    private Map<String, String> clients(Block block) {
        Map<String, Set<String>> notes = new TreeMap<>();
        List<Network> own =
                block.users.stream().flatMap(user -> user.network().stream()).distinct().toList();
        List<Network> others =
                blocks.stream()
                        .filter(other -> !other.equals(block))
                        .flatMap(other -> other.users.stream())
                        .flatMap(user -> user.network().stream())
                        .toList();
        for (User user : block.users) {
            Network wider = user.network().map(one -> one.widen(one.v6() ? 64 : 24)).orElse(null);
            long seen = wider == null ? 0 : own.stream().filter(wider::contains).count();
            boolean widens =
                    wider != null
                            && own.size() > ADDRESSES_MAX
                            && seen >= NEIGHBOURS_MIN
                            && others.stream().noneMatch(wider::contains);
            Set<String> note =
                    notes.computeIfAbsent(
                            wider != null && widens ? wider.identity() : user.identity,
                            _ -> new TreeSet<>());
            if (widens) {
                note.add(seen + " addresses were seen");
            }
            if (!user.note.isEmpty() && note.size() < NEIGHBOURS_MIN) {
                note.add("logs in as " + user.note);
            }
        }
        Map<String, String> lines = new TreeMap<>();
        notes.forEach((client, note) -> lines.put(client, String.join("; ", note)));
        return lines;
    }

    private static String line(String keyword, String path, Grant grant) {
        String seen =
                Need.in(grant.seen()).stream().map(Need::word).collect(Collectors.joining(" "));
        return (grant.last() == 0
                        ? ""
                        : "# last at " + AccessText.time(grant.last()) + ": " + seen + "\n")
                + line(
                        keyword
                                + " "
                                + Words.quote(path)
                                + " "
                                + RuleText.words(grant.permissions()),
                        "");
    }

    private static String line(String rule, String comment) {
        return rule + (comment.isEmpty() ? "" : "  # " + Printable.line(comment)) + "\n";
    }
}
