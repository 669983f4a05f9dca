package zabra.admin.review;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.admin.survey.AccessSurvey;
import zabra.peer.access.ClientKey;
import zabra.peer.access.Need;
import zabra.peer.access.Network;
import zabra.peer.access.Refusals;
import zabra.peer.access.Rules;
import zabra.peer.access.UseRecord.Client;
import zabra.peer.access.UseRecord.Use;
import zabra.protocol.Paths;

/**
 * All clients that the servers know. A client may appear several times.
 *
 * @param recorded with their uses since the watch began
 * @param connected with the watches and ephemerals that they have now
 * @param refused with what the rules have refused them
 */
public record KnownClients(List<Client> recorded, List<Client> connected, List<Client> refused) {
    public static KnownClients of(AccessSurvey survey) {
        return new KnownClients(
                survey.clients(),
                survey.connected(),
                survey.refused().rows().stream().map(KnownClients::client).toList());
    }

    public static Client client(Refusals.Row row) {
        ClientKey key = ClientKey.parse(row.client());
        int needs =
                row.action().equals(Refusals.EVENT)
                        ? Need.WATCH.bit()
                        : Need.of(List.of(row.action()));
        boolean below = Need.in(needs).stream().anyMatch(Need::reachesBelow);
        Use use =
                new Use(
                        row.path(),
                        Need.words(below ? 0 : needs),
                        Need.words(below ? needs : 0),
                        row.last());
        return new Client(
                key.network().map(Network::toString).orElse(""),
                key.logins(),
                Paths.isValid(row.path()) ? List.of(use) : List.of());
    }

    /** The clients whose requests show that somebody needs a znode. */
    public List<Client> recordedOrRefused() {
        return Stream.concat(recorded.stream(), refused.stream()).toList();
    }

    public List<Client> all() {
        return Stream.of(recorded, connected, refused).flatMap(List::stream).toList();
    }

    /** Counts the recorded uses that these rules certainly forbid as refused. */
    public KnownClients under(Rules rules) {
        List<Client> allowed = new ArrayList<>();
        List<Client> forbidden = new ArrayList<>(refused);
        for (Client client : recorded) {
            ClientKey key = client.key();
            if (key.isAdministrator() || key.isMerged()) {
                allowed.add(client);
                continue;
            }
            int[] blocks = rules.blocksOf(key);
            List<Use> kept = new ArrayList<>();
            List<Use> lost = new ArrayList<>();
            for (Use use : client.uses()) {
                Use part = refusedPart(rules, blocks, use);
                // A line for a deeper path may have allowed a use whose path the record lacks.
                int certain =
                        blocks.length > 0 && rules.allows(blocks, use.path(), Need.STAT)
                                ? Need.READ_SUBTREE.bit()
                                : -1;
                int here = Need.of(part.here());
                int below = Need.of(part.below()) & certain;
                lost.add(use.only(here, below));
                kept.add(use.only(~here, ~below));
            }
            withUses(client, kept).ifPresent(allowed::add);
            withUses(client, lost).ifPresent(forbidden::add);
        }
        return new KnownClients(allowed, connected, forbidden);
    }

    private static Optional<Client> withUses(Client client, List<Use> uses) {
        List<Use> left = uses.stream().filter(use -> use.needs() != 0).toList();
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new Client(client.address(), client.logins(), left));
    }

    /** The needs of a use that the blocks may not cover. */
    public static Use refusedPart(Rules rules, int[] blocks, Use use) {
        int here = 0;
        int below = 0;
        for (Need need : Need.in(use.needs())) {
            here |= rules.allows(blocks, use.path(), need) ? 0 : need.bit();
            below |= rules.allowsInAnyChild(blocks, use.path(), need) ? 0 : need.bit();
        }
        return use.only(here, below);
    }
}
