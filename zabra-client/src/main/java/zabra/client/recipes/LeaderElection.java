package zabra.client.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/**
 * Elects one leader among processes: the candidate that has waited longest.
 *
 * <pre>{@code
 * LeaderElection election = new LeaderElection(client, "/jobs/report");
 * election.runAsLeader("worker-1", term -> {
 *     while (term.isHeld()) {
 *         System.out.println("Leading in term " + term.fencingNumber());
 *         Thread.sleep(1000);
 *     }
 *     return null;
 * });
 * }</pre>
 *
 * <p>A leader that has lost its {@link Grant} must campaign again, which {@link #runAsLeader} does.
 *
 * <p>An election can share its path with Curator's {@code LeaderLatch}.
 */
public final class LeaderElection {
    private final Location location;

    /** An election whose znodes have the client's default ACL. */
    public LeaderElection(ZabraClient client, String path) {
        this(client, path, client.defaultAcl());
    }

    /** An election whose znodes have this ACL. */
    public LeaderElection(ZabraClient client, String path, List<Acl> acl) {
        location = Location.of(client, path, acl);
    }

    /**
     * Waits until this candidate leads, runs the job on this thread, and resigns. If the term is
     * lost, the thread is interrupted, and the job starts again in the next term. The same happens
     * if the job fails because a request has lost its connection or session.
     *
     * @return the result of the first run that ends within its term
     * @throws ClientException as {@link #campaign} does, for example when the client is closed
     */
    public <T extends @Nullable Object, E extends Exception> T runAsLeader(
            String id, Work<T, E> job) throws E, InterruptedException {
        while (true) {
            Grant term = campaign(id);
            try {
                return LockedRun.run(location.path(), term, job);
            } catch (LockLostException e) {
                // The job has ended. It starts again in the next term.
            } catch (Exception e) {
                if (!isConnectionFailure(e)) {
                    throw e;
                }
            }
        }
    }

    /** {@code join} and {@code get} wrap the failure of a request. */
    private static boolean isConnectionFailure(Exception thrown) {
        Throwable cause =
                thrown instanceof CompletionException || thrown instanceof ExecutionException
                        ? thrown.getCause()
                        : thrown;
        return cause instanceof ClientException failure
                && switch (failure.code()) {
                    case CONNECTIONLOSS, REQUESTTIMEOUT, SESSIONEXPIRED -> true;
                    default -> false;
                };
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

    /**
     * Reports {@link #leader} now and after each change, on the client's event thread. It may skip
     * a short term, and reports nothing without a connection.
     */
    public LeaderWatch watchLeader(Consumer<Optional<String>> listener) {
        return new LeaderWatch(location, Objects.requireNonNull(listener, "listener"));
    }

    /** Reads the id of the first of these candidates, as a part of the recipe's step. */
    static void readLeader(Recipe recipe, List<String> names, Consumer<Optional<String>> next) {
        Ticket first = Ticket.first(names);
        if (first == null) {
            next.accept(Optional.empty());
            return;
        }
        recipe.ask(
                recipe.client.get(Paths.child(recipe.path, first.name())),
                znode ->
                        next.accept(
                                Optional.of(
                                        znode.data() == null
                                                ? ""
                                                : new String(znode.data(), UTF_8))),
                recipe::wake);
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
                                    children -> readLeader(this, children.names(), this::succeed),
                                    () -> succeed(Optional.empty())),
                    this::retryOrFail);
        }
    }
}
