package zabra.tools.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import zabra.admin.review.KnownClients;
import zabra.admin.review.NameList;
import zabra.peer.access.ClientKey;
import zabra.peer.access.Network;
import zabra.peer.access.UseRecord;

/** Says where the client lines of a suggestion cannot tell applications apart. */
final class ClientLineWarnings {
    private static final String LOGINS = " See docs/access.md#pods-and-proxies-need-logins";

    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, List<Block>> blocksByIdentity = new TreeMap<>();
    private final Map<String, Set<ClientKey>> keysByIdentity = new HashMap<>();

    private ClientLineWarnings() {}

    static List<String> of(List<Block> blocks, KnownClients clients) {
        ClientLineWarnings all = new ClientLineWarnings();
        for (Block block : blocks) {
            block.members.stream()
                    .map(User::identity)
                    .distinct()
                    .forEach(identity ->
                            all.blocksByIdentity
                                    .computeIfAbsent(identity, _ -> new ArrayList<>())
                                    .add(block));
        }
        for (UseRecord.Client client : clients.all()) {
            ClientKey key = client.key();
            if (!key.isAdministrator()) {
                key.identities()
                        .forEach(identity ->
                                all.keysByIdentity
                                        .computeIfAbsent(identity, _ -> new HashSet<>())
                                        .add(key));
            }
        }
        all.findPods(blocks);
        all.findSharedIdentities();
        blocks.forEach(block -> block.members.forEach(all::explainLine));
        clients.recorded().stream()
                .map(UseRecord.Client::key)
                .filter(key -> !key.isAdministrator())
                .forEach(all::explainKey);
        return List.copyOf(all.warnings);
    }

    private void findPods(List<Block> blocks) {
        Map<Network, Set<Block>> byNetwork = new LinkedHashMap<>();
        for (Block block : blocks) {
            block.members.stream()
                    .flatMap(user -> user.network().stream())
                    .forEach(address ->
                            byNetwork
                                    .computeIfAbsent(
                                            address.widen(address.v6() ? 48 : 16),
                                            _ -> new LinkedHashSet<>())
                                    .add(block));
        }
        byNetwork.forEach((network, sharing) -> {
            if (sharing.size() > 1
                    && sharing.stream()
                            .anyMatch(block -> block.members.size() > BlockText.ADDRESSES_MAX)) {
                warnings.add(
                        "Addresses may not tell "
                                + headings(sharing)
                                + " apart: they have many addresses in "
                                + network
                                + ", as pods do. A pod at a new address is refused, and a line for"
                                + " the network opens each application to the others."
                                + LOGINS);
            }
        });
    }

    private void findSharedIdentities() {
        Map<List<Block>, List<String>> addresses = new LinkedHashMap<>();
        blocksByIdentity.forEach((identity, blocks) -> {
            Set<ClientKey> keys = keysByIdentity.getOrDefault(identity, Set.of());
            if (keys.size() < 2 && blocks.size() < 2) {
                return;
            }
            if (identity.startsWith("ip:")) {
                addresses.computeIfAbsent(blocks, _ -> new ArrayList<>()).add(identity);
            } else if (identity.startsWith("x509:")) {
                warnings.add(
                        "Several clients "
                                + (keys.size() < 2 ? "may " : "")
                                + "share the subject "
                                + identity
                                + ", and each gets "
                                + headings(blocks)
                                + ". If they are different applications, set tls.identityPattern,"
                                + " and watch again.");
            }
        });
        addresses.forEach((blocks, shared) ->
                warnings.add(
                        "Several applications may share "
                                + NameList.of(shared.stream())
                                + ", as behind a proxy. Every program there gets "
                                + headings(blocks)
                                + "."));
    }

    private void explainLine(User user) {
        if (user.network().isPresent()) {
            warnings.add(
                    "Some clients have only an address, which cannot tell pods or the clients of a"
                            + " proxy apart."
                            + LOGINS);
        }
        if (user.identity().startsWith("x509:")) {
            warnings.add(
                    "An x509 line covers every certificate with that subject. SPIFFE certificates"
                            + " need tls.identityPattern.");
        }
        if (user.note().contains("digest:")) {
            warnings.add(
                    "A client with a digest login is named by its address, so EVERY program at"
                            + " that address gets its permissions. To require its password, see"
                            + " docs/access.md#clients-with-a-digest-login");
        }
    }

    private void explainKey(ClientKey key) {
        if (User.of(key).isEmpty()) {
            warnings.add(
                    key.isMerged()
                            ? "The record was too full to tell some clients apart. No block names"
                                    + " them."
                            : "Users of the console have no address, and no block names them.");
        } else if (key.isMerged()) {
            warnings.add("The record was full, so it has merged some addresses or logins.");
        }
    }

    private static String headings(Collection<Block> blocks) {
        return NameList.of(blocks.stream().map(Block::heading));
    }
}
