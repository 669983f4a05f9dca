package zabra.server.administration.control;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;
import zabra.admin.reports.AccessReports;
import zabra.admin.reports.Diagnostics;
import zabra.admin.reports.LeaderMove;
import zabra.admin.reports.Reports;
import zabra.admin.survey.AccessSurvey;
import zabra.peer.Peer;
import zabra.peer.port.Clock;
import zabra.protocol.Printable;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.server.administration.access.AccessMonitor;
import zabra.server.administration.diagnostics.FileListing;
import zabra.server.administration.diagnostics.StartSettings;
import zabra.server.administration.diagnostics.ThreadDump;
import zabra.server.administration.load.LoadReport;
import zabra.server.administration.load.ReportJson;
import zabra.server.administration.load.SessionControl;
import zabra.server.administration.load.SessionPage;
import zabra.server.administration.load.TreeReports;
import zabra.server.administration.reload.Reloader;
import zabra.server.config.ServerConfig;
import zabra.server.config.SuperUsers;
import zabra.server.run.Loggers;
import zabra.server.selfcheck.capacity.CapacityMonitor;
import zabra.server.selfcheck.capacity.CapacityReport;
import zabra.server.selfcheck.capacity.ChildPages;
import zabra.server.selfcheck.checklist.OwnFacts;
import zabra.server.selfcheck.forecast.Forecast;
import zabra.server.selfcheck.metrics.ChartSamples;
import zabra.server.telemetry.events.MoveMessages;
import zabra.server.telemetry.events.ServerEvents;
import zabra.server.telemetry.events.Timeline;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.views.words.MonitorReport;
import zabra.tree.DataTree;

/** Connects each of the {@link Operations} with the part of the server that does the work. */
public record Handlers(Dispatcher dispatcher, Peer peer, Timeline timeline) {

    private static final Logger LOG = Loggers.of(Handlers.class);

    /** The facts are incomplete if the disk takes longer. A command waits two seconds. */
    private static final long FACTS_MILLIS = 1_500;

    /** A console waits one second for a member. */
    private static final long MEMBER_FACTS_MILLIS = 700;

    /** The client sends no pings meanwhile, so this is well below its session timeout. */
    private static final int MOVE_SECONDS = 15;

    public void bindStatus(OwnFacts facts, CapacityMonitor capacity, ChartSamples samples) {
        dispatcher.bind(
                Operations.FACTS,
                (_, caller) ->
                        facts.get(
                                caller.equals(Caller.MEMBER) ? MEMBER_FACTS_MILLIS : FACTS_MILLIS));
        dispatcher.bind(Operations.MYID, (_, _) -> new Reports.ServerId(dispatcher.ownId()));
        dispatcher.bind(
                Operations.NOTE_BACKUP,
                (backup, _) -> {
                    facts.noteBackup(backup);
                    return Reports.NONE;
                });
        dispatcher.bind(
                Operations.NOTE_STORE,
                (store, _) -> {
                    facts.noteStore(store);
                    return Reports.NONE;
                });
        dispatcher.bind(
                Operations.NOTE_REACH,
                (millis, _) -> {
                    facts.noteReach(millis);
                    return Reports.NONE;
                });
        dispatcher.bind(Operations.CAPACITY, (_, _) -> capacity.report().table());
        dispatcher.bind(
                Operations.OVERVIEW, (_, caller) -> overview(caller, capacity.report(), samples));
        dispatcher.bind(Operations.CHECK_LEADER, (sid, _) -> move(new MoveLeader(sid, true)));
        dispatcher.bind(Operations.MOVE_LEADER, this::moveLeader);
    }

    public void bindGiveUp(ServerEvents events) {
        AbsentVoters absent = new AbsentVoters(peer, events);
        dispatcher.bind(Operations.CHECK_GIVE_UP, (sids, _) -> absent.check(sids));
        dispatcher.bind(Operations.GIVE_UP, absent::giveUp);
    }

    public void bindLoad(SessionControl sessions, Clock clock) {
        TreeReports tree = new TreeReports(peer, sessions);
        dispatcher.bind(
                Operations.LOAD,
                (query, _) -> LoadReport.of(peer.accounting(), query, clock.monotonicMillis()));
        dispatcher.bind(
                Operations.EVENTS, (_, _) -> ReportJson.events(peer.accounting(), timeline));
        dispatcher.bind(
                Operations.LIMITS,
                (_, _) -> ReportJson.limits(peer.limits().current(), tree::mayHave));
        bindWithTree(Operations.SUBTREES, (_, _) -> tree.subtrees());
        bindWithTree(Operations.ZNODE, (path, _) -> tree.znode(path));
        dispatcher.bind(
                Operations.CHILDREN,
                (page, caller) -> ChildPages.read(peer, page, caller.identities()));
        bindWithTree(
                Operations.SESSION_LIST,
                (query, _) -> new SessionPage(peer, sessions).report(query));
        bindWithTree(
                Operations.SESSION, (id, _) -> tree.session(id).orElseThrow(Handlers::noSession));
        dispatcher.bind(
                Operations.EXPIRE,
                (id, caller) ->
                        ended(sessions.expire(id, caller.isLocalUser()), "Expiring", id, caller));
        dispatcher.bind(
                Operations.DISCONNECT,
                (id, caller) -> ended(sessions.disconnect(id), "Disconnecting", id, caller));
    }

    public void bindAccess(AccessMonitor access) {
        dispatcher.bind(Operations.APPLIES_RULES, (_, _) -> Reports.NONE);
        dispatcher.bind(Operations.ACCESS_STATE, (_, _) -> access.state());
        dispatcher.bind(Operations.ACCESS_MEMBERS, (_, caller) -> accessMembers(caller));
        dispatcher.bind(Operations.ACCESS_RULES, (_, _) -> access.rules());
        dispatcher.bind(Operations.ACCESS_USES, (_, _) -> access.uses());
        dispatcher.bind(Operations.ACCESS_REFUSED, (_, _) -> access.refused());
        dispatcher.bind(Operations.ACCESS_WOULD_REFUSE, (_, _) -> access.wouldRefuse());
        bindWithTree(Operations.ACCESS_CHILDREN, (path, _) -> access.children(path));
    }

    public void bindReload(Reloader reloader, Forecast forecast) {
        dispatcher.bind(
                Operations.NOTE_FLAGS,
                (flags, _) -> {
                    forecast.noteFlags(flags);
                    return Reports.NONE;
                });
        dispatcher.bind(
                Operations.CHECK_RELOAD,
                (_, caller) ->
                        reloader.check((next, lapsed) -> keepsRight(caller.without(lapsed), next)));
        dispatcher.bind(
                Operations.RELOAD,
                (confirmation, caller) ->
                        reloader.reload(
                                confirmation,
                                (next, lapsed) -> keepsRight(caller.without(lapsed), next)));
        dispatcher.bind(Operations.PROVE_LINK, (sid, _) -> reloader.proveTo(sid));
    }

    private boolean keepsRight(Caller caller, ServerConfig next) {
        Rights rights =
                new Rights(
                        () -> next,
                        peer.connections().administratorsOf(next.monitor().administrators()),
                        _ -> false);
        return rights.has(caller, Operations.RELOAD.right())
                && !SuperUsers.of(next.auth()).hasRemoved(caller.identities());
    }

    public void bindDiagnostics(Supplier<ServerConfig> config, ServerStatus status, Clock clock) {
        FileListing files = new FileListing(config.get().dirs(), clock);
        dispatcher.bind(Operations.SETTINGS, (_, _) -> StartSettings.of(config.get()));
        dispatcher.bind(
                Operations.METRICS, (_, _) -> new Diagnostics.Text(MonitorReport.mntr(status)));
        dispatcher.bind(Operations.FILES, (_, _) -> files.list());
        dispatcher.bind(Operations.THREADS, (_, _) -> new Diagnostics.Text(ThreadDump.take()));
    }

    /** A server with little memory keeps only a sample of its tree while it loads another one. */
    private <A, R extends Record> void bindWithTree(
            Operation<A, R> operation, Dispatcher.Handler<A, R> handler) {
        dispatcher.bind(
                operation,
                (arguments, caller) -> {
                    requireTree();
                    R reply = handler.run(arguments, caller);
                    requireTree();
                    return reply;
                });
    }

    private void requireTree() throws AdminException {
        if (peer.readTree(DataTree::isUnloaded)) {
            throw new AdminException(Kind.FAILED, "it is loading its tree");
        }
    }

    private Reports.Overview overview(
            Caller caller, CapacityReport capacity, ChartSamples samples) {
        return new Reports.Overview(
                dispatcher.allows(caller, Operations.FACTS.right())
                        ? timeline.entries()
                        : List.of(),
                dispatcher.allows(caller, Operations.CAPACITY.right())
                        ? capacity.table().capacity()
                        : capacity.warningRows(),
                samples.all());
    }

    private static AdminException noSession() {
        return new AdminException(Kind.NOT_FOUND, "it has no such session");
    }

    private static Reports.None ended(boolean found, String verb, long id, Caller caller)
            throws AdminException {
        if (!found) {
            throw noSession();
        }
        LOG.info(
                "{} session 0x{} for the administrator at {}",
                verb,
                Long.toHexString(id),
                Printable.line(caller.address()));
        return Reports.NONE;
    }

    private LeaderMove moveLeader(long sid, Caller caller) {
        LeaderMove result = move(new MoveLeader(sid, false));
        LOG.info(
                "The administrator at {} has asked for server {} as the leader. {}",
                Printable.line(caller.address()),
                sid,
                result.text());
        return result;
    }

    private LeaderMove move(MoveLeader request) {
        if (peer.replica().member() == null) {
            return new LeaderMove(false, "This server stands alone, so there is no leader to move");
        }
        MoveAnswer answer =
                peer.replica()
                        .member()
                        .moveLeader(request)
                        .completeOnTimeout(
                                new MoveAnswer(MoveVerdict.NO_LEADER, -1),
                                MOVE_SECONDS,
                                TimeUnit.SECONDS)
                        .join();
        boolean succeeded =
                answer.verdict() == MoveVerdict.LEADS || answer.verdict() == MoveVerdict.POSSIBLE;
        return new LeaderMove(succeeded, MoveMessages.text(answer));
    }

    private AccessReports.Members accessMembers(Caller caller) throws AdminException {
        try {
            return new AccessReports.Members(
                    new AccessSurvey(dispatcher.membersFor(caller)).members());
        } catch (IOException e) {
            throw new AdminException(Kind.FAILED, String.valueOf(e.getMessage()), e);
        }
    }
}
