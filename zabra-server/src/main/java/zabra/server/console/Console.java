package zabra.server.console;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import zabra.json.JsonObject;
import zabra.network.client.ClientListener;
import zabra.network.http.HttpPage;
import zabra.network.timer.PeriodicTask;
import zabra.network.tls.Certificates;
import zabra.peer.port.Clock;
import zabra.server.config.ServerConfig;
import zabra.server.console.ConsolePages.Access;
import zabra.server.events.Timeline;
import zabra.server.status.ServerStatus;

/** Assembles the console of a server, and runs its timer. Thread-safe. */
public final class Console implements AutoCloseable {
    private static final String THREAD_NAME = "zabra-console";

    /** For work that waits for a server. */
    static final Executor THREADS = task -> Thread.ofVirtual().name(THREAD_NAME).start(task);

    private final Logins logins;
    private final ChartSamples samples;
    private final ConsolePages pages;
    private final PeriodicTask timer = new PeriodicTask(THREAD_NAME);

    public Console(
            ServerConfig config,
            ServerStatus status,
            ClientListener listener,
            TreeBrowser browser,
            Timeline timeline,
            Certificates certificates,
            Clock clock) {
        logins =
                new Logins(
                        (client, password) ->
                                new UserSession(listener, status, clock, client, password),
                        clock);
        samples = new ChartSamples(status, clock);
        LoginApi login = new LoginApi(config, listener.takesSaslPasswords(), logins);
        OverviewApi overview =
                new OverviewApi(
                        config,
                        status,
                        browser,
                        new MemberProbes(config, status, certificates, clock),
                        samples,
                        timeline);
        pages = new ConsolePages(config.http().console(), login);
        pages.add(
                "state",
                Access.OPEN,
                (user, _) ->
                        new JsonObject()
                                .put("user", login.describe(user))
                                .put(
                                        "server",
                                        login.isAdmitted(user) ? overview.server(user) : null));
        pages.add("login", Access.OPEN, login::logIn);
        pages.add("logout", Access.OPEN, (user, _) -> login.logOut(user));
        pages.add("overview", Access.READ, (user, _) -> overview.overview(user));
        pages.add("children", Access.READ, new TreeApi(browser)::children);
        pages.add("get", Access.READ, TreeApi::get);
        pages.add("create", Access.WRITE, TreeApi::create);
        pages.add("set", Access.WRITE, TreeApi::set);
        pages.add("delete", Access.WRITE, TreeApi::delete);
        for (String name : LoadApi.REPORTS) {
            pages.add(name, Access.READ, (user, request) -> LoadApi.report(name, user, request));
        }
        pages.add("disconnect", Access.WRITE, LoadApi::disconnect);
        pages.add("expire", Access.WRITE, LoadApi::expire);
        pages.add("set-limit", Access.WRITE, LoadApi::setLimit);
        pages.add("remove-limit", Access.WRITE, LoadApi::removeLimit);
    }

    /** The pages for the console's port. */
    public Map<String, HttpPage> pages() {
        return pages.pages();
    }

    public void start() {
        timer.start(ChartSamples.PERIOD, this::tick);
    }

    private void tick() {
        logins.closeIdle();
        samples.take();
    }

    /**
     * Closes the users' sessions, so that they do not count as expired. Waits for a second at most.
     */
    @Override
    public void close() {
        timer.close();
        logins.endAll().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    }
}
