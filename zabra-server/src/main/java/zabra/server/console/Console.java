package zabra.server.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import zabra.admin.operations.Right;
import zabra.json.JsonObject;
import zabra.network.client.ClientListener;
import zabra.network.http.HttpPage;
import zabra.network.threads.Work;
import zabra.network.timer.PeriodicTask;
import zabra.peer.port.Clock;
import zabra.protocol.Id;
import zabra.server.administration.control.Caller;
import zabra.server.administration.control.Dispatcher;
import zabra.server.administration.control.MemberRequests;
import zabra.server.config.ServerConfig;
import zabra.server.console.ConsolePages.Access;
import zabra.server.selfcheck.verdict.MemberProbes;
import zabra.server.telemetry.status.ServerStatus;

/** Assembles the console of a server, and runs its timer. Thread-safe. */
public final class Console implements AutoCloseable {
    private static final String THREAD_NAME = "zabra-console";
    private static final Duration IDLE_CHECK = Duration.ofSeconds(2);

    /** For work that waits for a server. */
    static final Executor THREADS = Work.BACKGROUND;

    private final Logins logins;
    private final ExportApi exports;
    private final ConsolePages pages;
    private final PeriodicTask timer = new PeriodicTask(THREAD_NAME);

    public Console(
            Supplier<ServerConfig> config,
            ServerStatus status,
            ClientListener listener,
            TreeBrowser browser,
            MemberRequests members,
            Dispatcher dispatcher,
            MemberProbes probes,
            Clock clock) {
        Predicate<UserSession> administrators =
                user -> dispatcher.allows(user.caller(), Right.ADMINISTRATOR);
        logins =
                new Logins(
                        (client, password) ->
                                new UserSession(listener, status, clock, client, password),
                        administrators,
                        clock);
        LoginApi login =
                new LoginApi(
                        config,
                        listener::takesSaslPasswords,
                        logins,
                        members.ownId(),
                        user -> dispatcher.allows(user.caller(), Right.CLIENT));
        OverviewApi overview = new OverviewApi(config.get(), status, dispatcher, probes);
        pages = new ConsolePages(config.get().http().console(), login, members);
        pages.add(
                "state",
                Access.OPEN,
                (user, _) ->
                        new JsonObject()
                                .put(
                                        "user",
                                        login.describe(user)
                                                .put("administrator", administrators.test(user))
                                                .put(
                                                        "unchecked",
                                                        mayHaveWrongPassword(user, dispatcher)))
                                .put(
                                        "server",
                                        login.isAdmitted(user) ? overview.server(user) : null));
        pages.add("login", Access.OPEN, login::logIn);
        pages.add("logout", Access.OPEN, (user, _) -> login.logOut(user));
        pages.add("overview", Access.READ, (user, _) -> overview.overview(user));
        exports = new ExportApi(browser, members.ownId(), clock);
        addTreeCalls(new TreeApi(browser));
        pages.add("delete-subtree", Access.WRITE, new SubtreeDelete(browser)::step);
        HistoryApi history =
                new HistoryApi(
                        browser, config.get().dirs(), members.ownId(), administrators, clock);
        pages.add("history", Access.READ, history::piece);
        pages.add("history-end", Access.READ, (_, request) -> history.end(request));
        new LoadApi(dispatcher, status).addTo(pages);
        pages.add("access", Access.READ, new AccessApi(dispatcher)::overview);
        pages.add("set-limit", Access.WRITE, LimitsApi::setLimit);
        pages.add("remove-limit", Access.WRITE, LimitsApi::removeLimit);
    }

    /** Only a digest login whose hash the configuration names is known to be right. */
    private static boolean mayHaveWrongPassword(UserSession user, Dispatcher dispatcher) {
        Predicate<List<Id>> administers =
                identities ->
                        dispatcher.allows(
                                Caller.user(identities, 0, user.client().host()),
                                Right.ADMINISTRATOR);
        List<Id> byPassword = new ArrayList<>(user.identities());
        byPassword.removeAll(user.client().identities());
        return user.hasUncheckedPassword()
                && (!administers.test(byPassword) || administers.test(List.of()));
    }

    private void addTreeCalls(TreeApi tree) {
        pages.add("children", Access.READ, tree::children);
        pages.add("download", Access.READ, TreeApi::download);
        pages.add("get", Access.READ, tree::get);
        pages.add("acl", Access.READ, TreeApi::acl);
        pages.add("create", Access.WRITE, TreeApi::create);
        pages.add("set", Access.WRITE, TreeApi::set);
        pages.add("delete", Access.WRITE, TreeApi::delete);
        pages.add("set-acl", Access.WRITE, tree::setAcl);
        pages.add("export", Access.READ, exports::begin);
        pages.add("export-next", Access.READ, exports::next);
        pages.add("export-end", Access.READ, exports::end);
    }

    /** The pages for the console's port. */
    public Map<String, HttpPage> pages() {
        return pages.pages();
    }

    public void start() {
        pages.serveMembers();
        timer.start(
                IDLE_CHECK,
                () -> {
                    exports.closeIdle();
                    logins.closeIdle();
                });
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
