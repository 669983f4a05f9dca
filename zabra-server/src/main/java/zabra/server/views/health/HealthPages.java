package zabra.server.views.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import zabra.consensus.quorum.Membership;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpPage;

/**
 * The pages of the health port. They are served from before the data is read until after the last
 * client is disconnected.
 *
 * <ul>
 *   <li>{@code /startupz}: 200 once the data is read and the ports are open.
 *   <li>{@code /livez}: 200 unless the process hangs or has failed; while it starts or stops, too.
 *   <li>{@code /readyz}: 200 while clients are served: by a member that has caught up, and has a
 *       quorum.
 *   <li>{@code /voters}: the numbers of the voters of the ensemble, as this member knows them.
 *   <li>{@code /voters/version}: the version of the membership; 0 if it never changed.
 * </ul>
 */
public final class HealthPages {
    /** Answers of {@code /readyz} that {@link Readiness} recognizes. */
    static final String LEAVING =
            "not ready: the server was asked to stop, and waits for another voter\n";

    static final String STOPPING = "not ready: the server is stopping\n";
    static final String ENDING = "not ready: the server is exiting, its log says why\n";

    private final BooleanSupplier ending;
    private volatile Optional<Supplier<Membership>> membership;
    private volatile Stage stage = Stage.STARTING;
    private volatile Liveness liveness;
    private volatile Supplier<Optional<String>> idle = () -> Optional.of("the server is starting");
    private volatile Supplier<String> trouble = () -> "";

    /**
     * @param ending whether a fatal error has occurred
     * @param membership the servers of its ensemble; empty for a standalone server
     */
    public HealthPages(BooleanSupplier ending, Optional<Membership> membership) {
        this.ending = ending;
        this.membership = membership.map(configured -> () -> configured);
    }

    /** Uses the live membership from now on, instead of the configured one. */
    public void members(Supplier<Membership> present) {
        membership = Optional.of(present);
    }

    /**
     * The server runs.
     *
     * @param threads which must be alive
     * @param notServing why it serves no clients; empty if it does
     * @param troubled a problem that limits its service; empty for none
     */
    public void running(
            Liveness threads, Supplier<Optional<String>> notServing, Supplier<String> troubled) {
        liveness = threads;
        idle = notServing;
        trouble = troubled;
        stage = Stage.RUNNING;
    }

    /** The server was asked to stop, and keeps serving as {@link StopWait} says. */
    void leaving() {
        stage = Stage.LEAVING;
    }

    /** The server stops: no more clients are wanted. */
    public void stopping() {
        stage = Stage.STOPPING;
    }

    /** The pages, by URL path. */
    public Map<String, HttpPage> pages() {
        Map<String, HttpPage> pages = new TreeMap<>();
        pages.put("/livez", _ -> live());
        pages.put("/readyz", _ -> ready());
        pages.put("/startupz", _ -> started());
        if (membership.isPresent()) {
            pages.put(
                    VoterLists.PAGE,
                    _ -> HttpAnswer.ok(VoterLists.text(membership.orElseThrow().get()) + "\n"));
            pages.put(
                    VoterLists.VERSION_PAGE,
                    _ ->
                            HttpAnswer.ok(
                                    Long.toHexString(membership.orElseThrow().get().version())
                                            + "\n"));
        }
        return pages;
    }

    private HttpAnswer live() {
        if (ending.getAsBoolean()) {
            return HttpAnswer.unavailable("exiting: the log says why\n");
        }
        Stage now = stage;
        boolean running = now == Stage.RUNNING || now == Stage.LEAVING;
        List<String> hanging = running ? liveness.hanging() : List.of();
        // What hangs because it has been told to end meanwhile does not count.
        return hanging.isEmpty() || stage == Stage.STOPPING
                ? HttpAnswer.ok("alive: " + word(now) + "\n")
                : HttpAnswer.unavailable("hanging: " + String.join("; ", hanging) + "\n");
    }

    private HttpAnswer ready() {
        if (ending.getAsBoolean()) {
            return HttpAnswer.unavailable(ENDING);
        }
        return switch (stage) {
            case STARTING -> HttpAnswer.unavailable("not ready: the server is loading its data\n");
            case STOPPING -> HttpAnswer.unavailable(STOPPING);
            case RUNNING -> whileServing(serving());
            case LEAVING -> whileServing(HttpAnswer.unavailable(LEAVING));
        };
    }

    private HttpAnswer whileServing(HttpAnswer answer) {
        return idle.get()
                .map(why -> HttpAnswer.unavailable("not ready: " + why + "\n"))
                .orElse(answer);
    }

    /**
     * Trouble does not change the status, because all servers may have it, and reads must continue.
     */
    private HttpAnswer serving() {
        String what = trouble.get();
        return HttpAnswer.ok(what.isEmpty() ? "ready\n" : "ready, but " + what + "\n");
    }

    private HttpAnswer started() {
        Stage now = stage;
        return now == Stage.STARTING
                ? HttpAnswer.unavailable("starting: the server is loading its data\n")
                : HttpAnswer.ok("started: " + word(now) + "\n");
    }

    private static String word(Stage stage) {
        return switch (stage) {
            case STARTING -> "starting";
            case RUNNING -> "running";
            case LEAVING -> "asked to stop";
            case STOPPING -> "stopping";
        };
    }
}
