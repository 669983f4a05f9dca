package zabra.tools.reload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reload;
import zabra.tools.connect.AdminClient;

/**
 * Reloads servers one at a time, and stops at the first failure. Only {@link #stop}, {@link
 * #members} and {@link #results} are thread-safe.
 */
public final class ReloadRun {
    private final boolean all;

    /** An empty id stands for the server that the user has named. */
    private volatile List<Optional<Long>> servers = List.of();

    private final List<Reload> checked = new ArrayList<>();
    private final List<Reload> results = new CopyOnWriteArrayList<>();

    /** Is held while a server reloads. */
    private final Semaphore reloading = new Semaphore(1, true);

    private volatile boolean stopped;

    /**
     * @param all whether to reload all members, or only the server that the user has named
     */
    public ReloadRun(boolean all) {
        this.all = all;
    }

    /** Finds the servers, and says what each would do. It changes nothing. */
    public List<Reload> check(AdminClient client) throws IOException {
        servers =
                all
                        ? client.members().stream().map(Optional::of).toList()
                        : List.of(Optional.empty());
        for (Optional<Long> server : servers) {
            checked.add(call(client, server, Operations.CHECK_RELOAD.call()));
        }
        return List.copyOf(checked);
    }

    /**
     * Call {@link #check} first.
     *
     * @param confirmed whether the user accepts the risks of the checked changes
     * @param progress gets each result at once
     * @return the results up to the first failure
     */
    public List<Reload> reload(AdminClient client, boolean confirmed, Consumer<Reload> progress)
            throws AdminException {
        for (int i : order(client)) {
            reloading.acquireUninterruptibly();
            try {
                if (stopped || !results.stream().allMatch(ReloadRun::isDone)) {
                    break;
                }
                Reload plan = checked.get(i);
                // A server that has not answered the check gets no reload, so that its state is
                // known.
                results.add(
                        !hasAnswered(plan)
                                ? plan
                                : call(
                                        client,
                                        servers.get(i),
                                        Operations.RELOAD.with(
                                                confirmed ? plan.confirmation() : "")));
                progress.accept(results.getLast());
            } finally {
                reloading.release();
            }
        }
        return results();
    }

    /**
     * A member that leads to the others comes last, because its reload may end the user's login.
     */
    private List<Integer> order(AdminClient client) {
        return IntStream.range(0, servers.size())
                .boxed()
                .sorted(
                        Comparator.comparing(
                                i -> servers.get(i).filter(client::relaysThrough).isPresent()))
                .toList();
    }

    /**
     * Reloads no further server, and waits for the answer of the present one. That call has a
     * timeout.
     */
    public void stop() {
        stopped = true;
        reloading.acquireUninterruptibly();
        reloading.release();
    }

    public List<Reload> results() {
        return List.copyOf(results);
    }

    /** The ids of the members; empty for a single server, and until they are found. */
    public List<Long> members() {
        return servers.stream().flatMap(Optional::stream).toList();
    }

    public static boolean hasAnswered(Reload result) {
        return !result.file().isEmpty();
    }

    public static boolean isDone(Reload result) {
        return result.succeeded() && result.unfinished().isEmpty();
    }

    private Reload call(AdminClient client, Optional<Long> server, Call<Reload> call)
            throws AdminException {
        try {
            return server.isPresent() ? client.call(server.get(), call) : client.callAnywhere(call);
        } catch (AdminException e) {
            if (server.isEmpty() && checked.isEmpty()) {
                throw e;
            }
            long sid = server.orElseGet(() -> checked.getFirst().server());
            boolean unknown = e.kind() == AdminException.Kind.NO_ANSWER && !call.onlyLooks();
            return new Reload(
                    sid,
                    "",
                    List.of(),
                    List.of(),
                    unknown ? List.of() : List.of(e.getMessage()),
                    List.of(),
                    "",
                    unknown
                            ? Optional.of(
                                    "No answer has come: "
                                            + e.getMessage()
                                            + ". If the server runs, zabra reload --dry-run shows"
                                            + " what is left.")
                            : Optional.empty());
        }
    }
}
