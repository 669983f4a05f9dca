package zabra.server.views.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpCall;
import zabra.network.http.HttpPage;
import zabra.server.config.AdminConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.AclSearch;
import zabra.server.data.AdminSnapshots;
import zabra.server.run.Loggers;
import zabra.server.telemetry.audit.AuditLog;
import zabra.server.telemetry.log.LogLevels;
import zabra.server.telemetry.status.JvmEnvironment;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ReportTooLargeException;
import zabra.server.telemetry.status.ServerStatus;
import zabra.tree.watch.WatchSummary;

/** Answers the commands below {@code /commands}, and lists them there. Thread-safe. */
public final class AdminPages implements HttpPage {
    private static final Logger LOG = Loggers.of(AdminPages.class);
    private static final String HTML = "text/html; charset=utf-8";
    private static final String MASK_WANTED = "setTraceMask requires long traceMask argument";
    private static final int OK = 200;
    private static final int WRONG_METHOD = 405;

    private final AdminConfig config;
    private final String configText;
    private final ServerStatus status;
    private final AtomicLong traceMask;
    private final AdminAccess access;
    private final ServerReports server;
    private final MemberReports ensemble;
    private final StateCommands state;
    private final Optional<Supplier<Map<String, Integer>>> spread;
    private final AuditLog audit;

    /**
     * @param traceMask shared with the four-letter words
     * @param spread lets clients move to servers that have fewer; empty for a single server
     */
    public AdminPages(
            ServerConfig config,
            ServerStatus status,
            AtomicLong traceMask,
            AdminAccess access,
            AdminSnapshots files,
            AdminCounts counts,
            Optional<Supplier<Map<String, Integer>>> spread,
            AuditLog audit) {
        this.config = config.http().admin();
        this.configText = config.origin().text();
        this.status = status;
        this.traceMask = traceMask;
        this.access = access;
        this.spread = spread;
        this.audit = audit;
        this.server = new ServerReports(status, config);
        this.ensemble = new MemberReports(status);
        this.state = new StateCommands(this.config, files, counts);
    }

    /** The pages, by URL path. */
    public Map<String, HttpPage> pages() {
        return Map.of(config.url(), this, config.url() + "/", this);
    }

    @Override
    public boolean takesPost() {
        return true;
    }

    @Override
    public HttpAnswer answer(HttpCall call) {
        String name =
                call.path().length() <= config.url().length()
                        ? ""
                        : call.path().substring(config.url().length() + 1);
        if (name.isEmpty()) {
            return new HttpAnswer(OK, HTML, list());
        }
        AdminCommand command = AdminCommand.of(name);
        HttpAnswer answer =
                command == null
                        ? AdminAnswer.error("Unknown command: " + name).asHttp(name)
                        : run(command, call).asHttp(command.text());
        if (!call.secure()) {
            return answer;
        }
        Map<String, String> headers = new LinkedHashMap<>(answer.headers());
        headers.put("Strict-Transport-Security", "max-age=86400; includeSubDomains");
        return new HttpAnswer(
                answer.status(), answer.contentType(), answer.text(), headers, answer.file());
    }

    private String list() {
        StringBuilder out = new StringBuilder(2000);
        for (AdminCommand command : AdminCommand.values()) {
            out.append("<a href=\"").append(config.url()).append('/').append(command.text());
            out.append("\">").append(command.text()).append("</a>\n<br/>\n");
        }
        return out.toString();
    }

    private AdminAnswer run(AdminCommand command, HttpCall call) {
        if (call.isPost()
                && command != AdminCommand.RESTORE
                && command != AdminCommand.SHED_CONNECTIONS) {
            return AdminAnswer.error(WRONG_METHOD, command.text() + " takes GET");
        }
        if (!command.needsName()) {
            return answerOf(command, call, Optional.empty());
        }
        AdminAccess.Operator operator = access.operator(call);
        AdminAnswer answer =
                operator.refusal()
                        .orElseGet(() -> answerOf(command, call, access.aclSearch(operator)));
        boolean done = answer.isDone();
        audit.administered(command.text(), operator.identities(), operator.host(), done);
        if (AdminAccess.isRefusal(answer)) {
            LOG.warn(
                    "Refusing the admin command {} to {}: {}",
                    command.text(),
                    operator.host(),
                    answer.error());
        }
        return answer;
    }

    private AdminAnswer answerOf(AdminCommand command, HttpCall call, Optional<AclSearch> rights) {
        if (!status.isServing() && !command.worksWhenNotServing()) {
            return AdminAnswer.error("This ZooKeeper instance is not currently serving requests");
        }
        return switch (command) {
            case LEADER -> ensemble.leader();
            case RESTORE -> state.restore(call, rights);
            case SHED_CONNECTIONS -> ShedCommand.run(call, status);
            case SNAPSHOT -> state.snapshot(call, rights);
            case SET_LOG_LEVEL -> setLogLevel(call);
            case SET_TRACE_MASK -> setTraceMask(call.parameters().get("traceMask"));
            case SPREAD_CLIENTS ->
                    spread.map(ask -> AdminAnswer.of(ask.get()))
                            .orElseGet(() -> AdminAnswer.error("there is no other server"));
            default -> {
                try {
                    yield AdminAnswer.of(fields(command, call));
                } catch (ReportTooLargeException e) {
                    yield AdminAnswer.error(e.getMessage());
                }
            }
        };
    }

    private Map<String, ?> fields(AdminCommand command, HttpCall call) {
        return switch (command) {
            case CONFIGURATION -> server.configuration();
            case CONNECTIONS -> server.connections();
            case DIRS -> server.dirs();
            case DUMP -> server.dump(access.shownPaths(call));
            case ENVIRONMENT -> JvmEnvironment.environment(status);
            case GET_TRACE_MASK -> Map.of("tracemask", traceMask.get());
            case HASH -> server.hash();
            case INITIAL_CONFIGURATION -> Map.of("initial_configuration", configText);
            case IS_READ_ONLY -> Map.of("read_only", status.isReadOnly());
            case LAST_SNAPSHOT -> server.lastSnapshot();
            case LOG_LEVELS -> Map.of("log_levels", LogLevels.own());
            case MONITOR -> server.monitor(access.shownPaths(call));
            case OBSERVERS -> ensemble.observers();
            case SERVER_STATS -> server.serverStats();
            case STATS -> server.stats();
            case SYSTEM_PROPERTIES -> ServerReports.systemProperties();
            case VOTING_VIEW -> ensemble.votingView();
            case WATCH_SUMMARY -> watchSummary();
            case WATCHES -> server.watches(access.shownPaths(call));
            case WATCHES_BY_PATH -> server.watchesByPath(access.shownPaths(call));
            case ZABSTATE -> ensemble.zabState();
            case CONNECTION_STAT_RESET -> done(status::resetConnectionStatistics);
            case STAT_RESET -> done(status::resetStatistics);
            case OBSERVER_CONNECTION_STAT_RESET ->
                    done(() -> status.member().ifPresent(QuorumStatus::resetLearnerStatistics));
            case RUOK -> Map.of();
            case LEADER,
                    RESTORE,
                    SHED_CONNECTIONS,
                    SNAPSHOT,
                    SET_LOG_LEVEL,
                    SET_TRACE_MASK,
                    SPREAD_CLIENTS ->
                    throw new IllegalArgumentException(command + " is answered elsewhere");
        };
    }

    private static Map<String, ?> done(Runnable action) {
        action.run();
        return Map.of();
    }

    private Map<String, ?> watchSummary() {
        WatchSummary watches = status.watchSummary();
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("num_connections", watches.connections());
        all.put("num_paths", watches.paths());
        all.put("num_total_watches", watches.watches());
        return all;
    }

    private static AdminAnswer setLogLevel(HttpCall call) {
        String logger = call.parameters().get("logger");
        String level = call.parameters().get("level");
        if (logger == null || level == null) {
            return AdminAnswer.error("set_log_level takes ?logger=zabra.peer&level=DEBUG");
        }
        try {
            LogLevels.set(logger, level, call.remoteHost());
            return AdminAnswer.of(Map.of("log_levels", LogLevels.own()));
        } catch (IllegalArgumentException e) {
            return AdminAnswer.error(e.getMessage());
        }
    }

    private AdminAnswer setTraceMask(String text) {
        if (text == null) {
            return AdminAnswer.error(MASK_WANTED);
        }
        try {
            traceMask.set(Long.parseLong(text));
            return AdminAnswer.of(Map.of("tracemask", traceMask.get()));
        } catch (NumberFormatException e) {
            return AdminAnswer.error(MASK_WANTED + ", got " + text);
        }
    }
}
