package zabra.client.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/**
 * Elects one leader among processes: the candidate that has waited longest. A leader that has lost
 * its {@link Grant} must campaign again.
 *
 * <p>It can share its path with Curator's {@code LeaderLatch}.
 */
public final class LeaderElection {
    private final Location location;

    /** An election whose znodes are open to everybody. */
    public LeaderElection(ZabraClient client, String path) {
        this(client, path, Acl.OPEN);
    }

    /** An election whose znodes have this ACL. */
    public LeaderElection(ZabraClient client, String path, List<Acl> acl) {
        location = Location.of(client, path, acl);
    }

    /**
     * Waits until this candidate leads. Close the grant to resign.
     *
     * @param id what {@link #leader} shows to others
     */
    public Grant campaign(String id) throws InterruptedException {
        return new Lock(location, Ticket.Kind.LEADER, id).acquire();
    }

    /** Like {@link #campaign}. Cancelling the result withdraws the candidate. */
    public Reply<Grant> campaignAsync(String id) {
        return new Lock(location, Ticket.Kind.LEADER, id).acquireAsync();
    }

    /**
     * The id of the first candidate, if there is one. It may be out of date, so only {@link
     * Grant#isHeld} says whether this process leads.
     */
    public Reply<Optional<String>> leader() {
        return new LeaderQuery(location).run();
    }

    private static final class LeaderQuery extends Query<Optional<String>> {
        LeaderQuery(Location location) {
            super(location, "leader");
        }

        @Override
        void step() {
            handle(
                    client.sync(path),
                    synced ->
                            ask(
                                    client.children(path),
                                    children -> read(Ticket.first(children.names())),
                                    () -> read(null)),
                    this::retryOrFail);
        }

        private void read(@Nullable Ticket first) {
            if (first == null) {
                succeed(Optional.empty());
                return;
            }
            ask(
                    client.get(Paths.child(path, first.name())),
                    znode ->
                            succeed(
                                    Optional.of(
                                            znode.data() == null
                                                    ? ""
                                                    : new String(znode.data(), UTF_8))),
                    this::wake);
        }
    }
}
