package zabra.tools.access;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import zabra.admin.review.KnownClients;
import zabra.admin.review.RuleReview;
import zabra.admin.review.ZnodeTree;
import zabra.peer.access.Need;
import zabra.peer.access.Network;
import zabra.peer.access.RuleText;
import zabra.peer.access.Rules;
import zabra.peer.access.UseRecord;
import zabra.peer.access.UseRecord.Client;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tools.access.Standbys.Standby;

/** Writes rules that allow all recorded uses, with one block for each application. */
public final class Suggestion {
    private static final int REFUSED_LINES_MAX = 300;

    private final List<Block> blocks;
    private final List<String> warnings = new ArrayList<>();
    private final StringBuilder text = new StringBuilder("protect /\n");

    public Suggestion(KnownClients clients, ZnodeTree tree) throws IOException {
        UseTree<User> uses = new UseTree<>(Paths.ROOT);
        Set<User> users = addAll(clients.recorded(), uses);
        uses.load(tree);
        List<Standby> standbys = Standbys.find(uses);
        for (Standby standby : standbys) {
            if (standby.likely()) {
                uses.add(
                        standby.user(),
                        new UseRecord.Use(
                                standby.place().path, List.of(), Need.words(UseTree.EPHEMERAL), 0));
            }
        }
        blocks = Block.allOf(uses, users);
        warnings.addAll(ClientLineWarnings.of(blocks, clients));
        warnings.addAll(BlockWarnings.of(uses, blocks, standbys));
        warnings.replaceAll(Printable::line);
        Set<Network> addresses =
                clients.all().stream()
                        .map(Client::key)
                        .filter(key -> !key.isAdministrator())
                        .flatMap(key -> key.network().stream())
                        .collect(Collectors.toSet());
        blocks.forEach(block ->
                text.append('\n')
                        .append(String.join("\n", BlockText.lines(block, addresses)))
                        .append('\n'));
        warnings.addAll(RuleReview.of(RuleText.parse(text.toString()), clients, tree));
        offerRefused(clients, tree, addresses);
    }

    /** Returns the users that need a block. */
    private static Set<User> addAll(List<Client> clients, UseTree<User> uses) {
        Set<User> users = new LinkedHashSet<>();
        int reading = Need.READ.bit() | Need.WATCH.bit() | Need.STAT.bit();
        for (Client client : clients) {
            Optional<User> user = User.of(client.key());
            if (user.isEmpty() || client.key().isAdministrator() || client.uses().isEmpty()) {
                continue;
            }
            users.add(user.get());
            client.uses().stream()
                    .map(use ->
                            Rules.READ_BY_LIBRARIES.contains(use.path())
                                    ? use.only(~reading, -1)
                                    : use)
                    .filter(use -> use.needs() != 0)
                    .forEach(use -> uses.add(user.get(), use));
        }
        return users;
    }

    /** A refused client may be a new application or an intruder, so its block is a comment. */
    private void offerRefused(KnownClients clients, ZnodeTree tree, Set<Network> addresses)
            throws IOException {
        UseTree<User> tried = new UseTree<>(Paths.ROOT);
        Set<User> users = addAll(clients.refused(), tried);
        tried.load(tree);
        int room = REFUSED_LINES_MAX;
        for (Block block : Block.allOf(tried, users)) {
            block.name = "new-" + block.name;
            List<String> lines = BlockText.lines(block, addresses);
            if (lines.size() <= room) {
                room -= lines.size();
                text.append(
                        "\n"
                            + "# The rules have refused these clients. Add the block only if you"
                            + " know them.\n");
                lines.stream()
                        .filter(line -> !line.startsWith("#"))
                        .forEach(line -> text.append("# ").append(line).append('\n'));
            }
        }
    }

    /** What the reader must check. The warnings about identities come first. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public int blockCount() {
        return blocks.size();
    }

    /** The rules, without a heading. */
    public String text() {
        return text.toString();
    }
}
