package zabra.server.administration.access;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import zabra.admin.reports.AccessReports;
import zabra.admin.reports.AccessReports.Child;
import zabra.admin.reports.AccessReports.State;
import zabra.admin.survey.Route;
import zabra.admin.survey.Survey;
import zabra.network.client.ClientListener;
import zabra.network.timer.PeriodicTask;
import zabra.peer.Peer;
import zabra.peer.access.AccessState;
import zabra.peer.access.Refusals;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.UseRecord;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.server.selfcheck.checklist.RootAcl;
import zabra.server.telemetry.events.Timeline;
import zabra.server.telemetry.status.ServerStatus;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Runs what a server does for the access rules beside its requests, and makes its reports on them.
 * Its timer runs only after somebody has used {@code zabra access}. Thread-safe.
 */
public final class AccessMonitor implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int CHILDREN_BYTES_MAX = 500_000;
    private static final int CHILD_BYTES = 40;

    /** The details of more children would make the report too large. */
    private static final int DETAILS_MAX = 2_000;

    private final Peer peer;
    private final ClientListener listener;
    private final Clock clock;
    private final RecordKeeper keeper;
    private final MemberCheck check;
    private final AccessLog log;
    private final PeriodicTask timer = new PeriodicTask("zabra-access");
    private final AtomicBoolean timerRuns = new AtomicBoolean();

    public AccessMonitor(
            Peer peer,
            ClientListener listener,
            ServerStatus status,
            Route members,
            Timeline timeline,
            Path snapshotDirectory,
            Clock clock) {
        this.peer = peer;
        this.clock = clock;
        this.listener = listener;
        keeper = new RecordKeeper(peer.access(), clock, snapshotDirectory, this::recordConnections);
        check = new MemberCheck(peer, status, members, clock);
        log = new AccessLog(clock, timeline);
    }

    /** Call it before the replica runs. */
    public void start() {
        peer.access().setListener(log::refused);
        timer.startThread();
        peer.access().onChange(this::changed);
        changed();
    }

    private void changed() {
        AccessState state = peer.access().state();
        log.changed(state);
        if (!state.isIdle() && timerRuns.compareAndSet(false, true)) {
            timer.start(PAUSE, this::tick);
        }
        if (timerRuns.get()) {
            timer.runSoon(keeper::saveIfDue);
        }
    }

    private void tick() {
        keeper.saveIfDue();
        check.run();
    }

    public AccessReports.Texts rules() {
        StoredAccess stored = keeper.state().stored();
        return new AccessReports.Texts(
                stored.watchedSince(), stored.enforced().orElse(""), stored.rehearsed().orElse(""));
    }

    public AccessReports.Uses uses() {
        UseRecord connected = recordConnections();
        return new AccessReports.Uses(keeper.clients(), connected.clients(), operators());
    }

    private List<String> operators() {
        ZnodeView root = new ZnodeView();
        List<Acl> acl =
                peer.readTree(tree ->
                        !tree.isUnloaded() && tree.find(Paths.ROOT, root) ? root.acl() : List.of());
        return RootAcl.owners(acl, id -> !peer.access().of(List.of(id)).isAdministrator());
    }

    /** Adds the watches and ephemerals of all connections to the record, and returns them. */
    private UseRecord recordConnections() {
        UseRecord connected = peer.access().newRecord();
        listener.connections().forEach(each -> each.recordWatchesAndEphemerals(connected));
        return connected;
    }

    public Refusals.Report refused() {
        return keeper.state().refused().report();
    }

    public Refusals.Report wouldRefuse() {
        return keeper.state().wouldRefuse().report();
    }

    public State state() {
        AccessState state = keeper.state();
        long left = state.revertsInMillis(clock.wallMillis(), clock.monotonicMillis());
        return new State(
                state.change().zxid(),
                state.problem(),
                left == Long.MAX_VALUE ? -1 : left,
                log.revertedMillis(),
                check.links().stream().map(MemberCheck.Link::sid).toList(),
                keeper.gaps());
    }

    public AccessReports.Children children(String parent) {
        return peer.readTree(tree -> children(tree, parent.equals(Paths.ROOT) ? "" : parent));
    }

    private static AccessReports.Children children(DataTree tree, String parent) {
        ZnodeView view = new ZnodeView();
        if (tree.isUnloaded() || !tree.find(parent, view)) {
            return new AccessReports.Children(List.of(), 0);
        }
        List<String> names = new ArrayList<>();
        long[] bytes = {0};
        long cursor = 0;
        while (cursor >= 0 && bytes[0] < CHILDREN_BYTES_MAX) {
            cursor =
                    view.childSlice(
                            cursor,
                            (utf8, from, to, _) -> {
                                bytes[0] += CHILD_BYTES + to - from;
                                if (bytes[0] < CHILDREN_BYTES_MAX) {
                                    names.add(
                                            new String(
                                                    utf8, from, to - from, StandardCharsets.UTF_8));
                                }
                            });
        }
        return new AccessReports.Children(
                names.stream()
                        .sorted()
                        .map(name ->
                                new Child(
                                        name,
                                        1L + tree.countDescendants(parent + "/" + name),
                                        names.size() > DETAILS_MAX
                                                ? Optional.empty()
                                                : details(tree, parent + "/" + name)))
                        .toList(),
                view.childCount() - names.size());
    }

    private static Optional<AccessReports.Details> details(DataTree tree, String path) {
        ZnodeView view = new ZnodeView();
        // The znodes that every tree has were never created.
        return tree.find(path, view) && view.czxid() != 0
                ? Optional.of(
                        new AccessReports.Details(
                                "0x" + Long.toHexString(view.czxid()),
                                view.ctime(),
                                Math.max(0, view.dataLength()),
                                view.isEphemeral()))
                : Optional.empty();
    }

    /** Call it when the clients are gone. It waits two seconds for a disk that hangs. */
    @Override
    public void close() {
        if (timerRuns.get()) {
            Survey.within(
                    PAUSE.toMillis(),
                    false,
                    () -> {
                        keeper.stop();
                        return true;
                    });
        }
        timer.close();
    }
}
