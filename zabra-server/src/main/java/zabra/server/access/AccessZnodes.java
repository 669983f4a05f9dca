package zabra.server.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import zabra.json.JsonFormat;
import zabra.json.JsonRecords;
import zabra.network.client.ClientListener;
import zabra.network.timer.PeriodicTask;
import zabra.peer.Peer;
import zabra.peer.access.AccessState;
import zabra.peer.access.StoredAccess;
import zabra.peer.connection.ClientConnection;
import zabra.peer.port.Clock;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.server.access.AccessReports.Child;
import zabra.server.access.AccessReports.Member;
import zabra.server.access.AccessReports.State;
import zabra.server.events.Timeline;
import zabra.server.reports.Survey;
import zabra.server.status.ServerStatus;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Answers the reports below {@link AccessReports#PATH}, for this server and for the other members.
 * So local access to one server is enough for all of {@code zabra access}. Its timer runs only
 * after somebody has used that command. Thread-safe.
 */
public final class AccessZnodes implements AutoCloseable {
    /** The one report that needs no administrator. It is empty. */
    public static final String APPLIES_RULES = "/applies-rules";

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int CHILDREN_BYTES_MAX = 500_000;
    private static final int CHILD_BYTES = 40;

    private final Peer peer;
    private final ServerStatus status;
    private final OtherMembers members;
    private final Clock clock;
    private final RecordKeeper keeper;
    private final MemberCheck check;
    private final AccessLog log;
    private final PeriodicTask timer = new PeriodicTask("zabra-access");
    private final AtomicBoolean timerRuns = new AtomicBoolean();

    public AccessZnodes(
            Peer peer,
            ClientListener listener,
            ServerStatus status,
            OtherMembers members,
            Timeline timeline,
            Path snapshotDirectory,
            Clock clock) {
        this.peer = peer;
        this.status = status;
        this.members = members;
        this.clock = clock;
        Runnable recordClients =
                () -> listener.connections().forEach(ClientConnection::recordWatchesAndEphemerals);
        keeper = new RecordKeeper(peer.access(), clock, snapshotDirectory, recordClients);
        check = new MemberCheck(peer, status, members, clock);
        log = new AccessLog(clock, timeline);
    }

    /** Call it before the replica runs. */
    public void start() {
        peer.access().setListener(log::refused);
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

    /**
     * The JSON of a report for an administrator. It may wait for other members.
     *
     * @param path {@code /members}, {@code /member/ID/REPORT}, or a report of this server
     * @throws IOException if a member gives none
     * @throws IllegalArgumentException if there is no such report
     */
    public String answer(String path, List<Id> identities) throws IOException {
        Object json;
        if (path.equals("/members")) {
            json = JsonRecords.write(members(identities));
        } else if (path.matches("/member/\\d{1,18}/[a-z-]+")) {
            String[] parts = path.split("/", 4);
            json = members.ask(Long.parseLong(parts[2]), "/" + parts[3], identities);
        } else {
            json = ownReport(path);
        }
        return JsonFormat.COMPACT.write(json);
    }

    /** The JSON of one of this server's reports. */
    public Object ownReport(String path) {
        if (path.equals(APPLIES_RULES)) {
            return Map.of();
        }
        if (Paths.isIn(path, "/children")) {
            String parent = path.substring("/children".length());
            return JsonRecords.write(peer.readTree(tree -> children(tree, parent)));
        }
        AccessState state = keeper.state();
        StoredAccess stored = state.stored();
        return JsonRecords.write(
                switch (path) {
                    case "/state" -> state(state);
                    case "/rules" ->
                            new AccessReports.Texts(
                                    stored.watchedSince(),
                                    stored.enforced().orElse(""),
                                    stored.rehearsed().orElse(""));
                    case "/uses" -> new AccessReports.Uses(keeper.clients());
                    case "/refused" -> state.refused().report();
                    case "/would-refuse" -> state.wouldRefuse().report();
                    default -> throw new IllegalArgumentException("no report " + path);
                });
    }

    private State state(AccessState state) {
        long left = state.revertsInMillis(clock.wallMillis(), clock.monotonicMillis());
        return new State(
                state.change().zxid(),
                state.problem(),
                left == Long.MAX_VALUE ? -1 : left,
                log.revertedMillis(),
                check.links().stream().map(MemberCheck.Link::sid).toList(),
                keeper.gaps());
    }

    private AccessReports.Members members(List<Id> identities) {
        List<Long> ids = new ArrayList<>(List.of(members.ownId()));
        status.member().ifPresent(own -> ids.addAll(own.membership().members().keySet()));
        Map<Long, Member> all = new TreeMap<>();
        Survey.askAll(ids.stream().distinct().toList(), sid -> member(sid, identities))
                .forEach(member -> all.put(member.server(), member));
        for (Member member : List.copyOf(all.values())) {
            for (long sid : member.state().connected()) {
                all.putIfAbsent(sid, silent(sid, "it follows the leader, but is no member"));
            }
        }
        return new AccessReports.Members(List.copyOf(all.values()));
    }

    private Member member(long sid, List<Id> identities) {
        try {
            return new Member(
                    sid, "", JsonRecords.read(State.class, members.ask(sid, "/state", identities)));
        } catch (IOException e) {
            return silent(sid, Optional.ofNullable(e.getMessage()).orElse("no answer"));
        }
    }

    private static Member silent(long sid, String why) {
        return new Member(sid, why, new State(-1, "", -1, 0, List.of(), List.of()));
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
                                new Child(name, 1L + tree.countDescendants(parent + "/" + name)))
                        .toList(),
                view.childCount() - names.size());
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
