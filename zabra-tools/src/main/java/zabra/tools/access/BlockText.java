package zabra.tools.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import zabra.peer.access.Need;
import zabra.peer.access.Network;
import zabra.peer.access.Words;
import zabra.protocol.Acl;
import zabra.protocol.Printable;

/** Writes the lines of a suggested block. */
final class BlockText {
    /** A block with more addresses than this names their networks. */
    static final int ADDRESSES_MAX = 8;

    private static final int NEIGHBOURS_MIN = 3;
    private static final int OFFERS_MAX = 20;

    private BlockText() {}

    /**
     * @param known the addresses of all clients that the servers know
     */
    static List<String> lines(Block block, Set<Network> known) {
        List<String> lines = new ArrayList<>(List.of(block.heading()));
        clients(block, known)
                .forEach((client, notes) ->
                        lines.add(line("client " + Words.quote(client), String.join("; ", notes))));
        for (UseTree<User> node : block.owned) {
            int needs = 0;
            long last = 0;
            for (User member : block.members) {
                needs |= node.total.getOrDefault(member, 0);
                last = Math.max(last, node.last.getOrDefault(member, 0L));
            }
            lines.add(
                    line(
                            new Grant(node.path, true, Acl.ALL).line(),
                            needs == 0
                                    ? "unused, but created together with the others"
                                    : "last used " + AccessText.time(last)));
            int used = Need.permissions(needs) | Acl.READ;
            if (needs != 0 && used != Acl.ALL) {
                lines.add(
                        "# "
                                + line(
                                        new Grant(node.path, true, used).line(),
                                        "narrower, but may break a failover"));
            }
        }
        block.others.forEach(grant -> lines.add(grant.line()));
        block.offers.entrySet().stream()
                .limit(OFFERS_MAX)
                .forEach(offer -> lines.add("# " + line(offer.getKey().line(), offer.getValue())));
        return lines;
    }

    /** The identities of the client lines, with their comments. */
    private static Map<String, Set<String>> clients(Block block, Set<Network> known) {
        Set<Network> own =
                block.members.stream()
                        .flatMap(user -> user.network().stream())
                        .collect(Collectors.toSet());
        Map<Network, Long> networks = new HashMap<>();
        if (own.size() > ADDRESSES_MAX) {
            own.forEach(one -> networks.merge(around(one), 1L, Long::sum));
            networks.values().removeIf(seen -> seen < NEIGHBOURS_MIN);
            known.stream()
                    .filter(one -> !own.contains(one))
                    .forEach(one -> networks.remove(around(one)));
        }
        Map<String, Set<String>> lines = new TreeMap<>();
        for (User user : block.members) {
            Optional<Network> wider =
                    user.network().map(BlockText::around).filter(networks::containsKey);
            Set<String> notes =
                    lines.computeIfAbsent(
                            wider.map(Network::identity).orElse(user.identity()),
                            _ -> new TreeSet<>());
            wider.ifPresent(network -> notes.add(networks.get(network) + " addresses were seen"));
            if (!user.note().isEmpty() && notes.size() < NEIGHBOURS_MIN) {
                notes.add("logs in as " + user.note());
            }
        }
        return lines;
    }

    private static Network around(Network address) {
        return address.widen(address.v6() ? 64 : 24);
    }

    private static String line(String rule, String comment) {
        return rule + (comment.isEmpty() ? "" : "  # " + Printable.line(comment));
    }
}
