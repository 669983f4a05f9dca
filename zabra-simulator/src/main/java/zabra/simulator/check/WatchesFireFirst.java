package zabra.simulator.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.SetWatches;
import zabra.protocol.Zxid;
import zabra.protocol.txn.Txn;

/**
 * A connection gets exactly the events of its watches, in order, and each one before any reply that
 * shows the change. The check keeps the watches that the server must have.
 */
final class WatchesFireFirst implements Check {
    private static final String FIRST = "a watch fires before the new state is seen";
    private static final String CAUSED = "an event has a watch and a change";
    private static final String MISSED = "a restored watch reports missed changes";

    /** The zxid of the events that setWatches causes. */
    private static final long REPLAYED = -1;

    private final RuleCounts counts;

    private final History history;
    private final Model model;
    private final Map<Connection, Watcher> watchers = new LinkedHashMap<>();

    private record Event(long zxid, int type, String path) {}

    /**
     * @param optional whether it needs a login that the server may not have read yet
     */
    private record Due(Event event, boolean optional) {}

    WatchesFireFirst(History history, RuleCounts counts) {
        this.counts = counts;
        this.history = history;
        this.model = history.model();
    }

    /** A read-only server may show what the history does not have. */
    private Watcher watcher(Connection connection) {
        return connection.session() != null && connection.session().isReadOnly()
                ? null
                : watchers.computeIfAbsent(connection, Watcher::new);
    }

    @Override
    public void invoked(Operation operation) {
        Watcher watcher = watcher(operation.connection());
        if (watcher != null && operation.request().watches != null) {
            watcher.restoring = operation;
        }
    }

    @Override
    public void heard(Connection connection, long zxid) {
        Watcher watcher = watcher(connection);
        if (counts.checkUnless(watcher == null, FIRST)) {
            watcher.heard(zxid);
        }
    }

    @Override
    public void completed(Operation operation) {
        Watcher watcher = watcher(operation.connection());
        if (watcher != null) {
            watcher.completed(operation);
        }
    }

    @Override
    public void event(Connection connection, String path, int type, long zxid) {
        Watcher watcher = watcher(connection);
        if (counts.checkUnless(watcher == null, CAUSED)) {
            watcher.received(new Event(zxid, type, path));
        }
    }

    /** One connection at its server. */
    private final class Watcher {
        private final Connection connection;
        private final Set<Watch> watches = new LinkedHashSet<>();
        private final List<Due> due = new ArrayList<>();
        private final List<Event> replayed = new ArrayList<>();

        /** The events that rules on trial have refused, and whether each is optional. */
        private final Map<Event, Boolean> held = new LinkedHashMap<>();

        /** The identities that the server is known to have. */
        private List<Id> identities = List.of();

        /** A setWatches without a reply; null for none. */
        private Operation restoring;

        /** The first of the model's events that was not looked at. */
        private int next = -1;

        private long lastEventZxid;

        Watcher(Connection connection) {
            this.connection = connection;
        }

        private void advanceTo(long zxid) {
            List<Effect.Event> events = model.events();
            if (next < 0) {
                next = events.size();
                while (next > 0 && events.get(next - 1).zxid() > zxid) {
                    next--;
                }
            }
            for (; next < events.size() && events.get(next).zxid() <= zxid; next++) {
                Effect.Event event = events.get(next);
                if (!watches.isEmpty()
                        && fire(event)
                        && Permissions.allow(event.acl(), Acl.READ, connection.identities())) {
                    expect(event);
                }
                if (event.path().equals(ModelRules.PATH)) {
                    release(event.zxid());
                }
            }
        }

        private void expect(Effect.Event event) {
            ModelRules rules = model.rules(event.zxid() - 1);
            boolean readable = Permissions.allow(event.acl(), Acl.READ, identities);
            boolean surelyAllowed = rules.allowsEvent(event.path(), identities);
            boolean perhapsAllowed = rules.allowsEvent(event.path(), connection.identities());
            if (perhapsAllowed) {
                due.add(
                        new Due(
                                new Event(event.zxid(), event.type(), event.path()),
                                !readable || !surelyAllowed));
            }
            if (!surelyAllowed && rules.isOnTrial()) {
                hold(event.type(), event.path(), !readable || perhapsAllowed);
            }
        }

        private void hold(int type, String path, boolean optional) {
            held.merge(new Event(REPLAYED, type, path), optional, Boolean::logicalAnd);
        }

        /** The rules have changed. */
        private void release(long zxid) {
            ModelRules rules = model.rules(zxid);
            held.forEach((event, optional) -> {
                if (rules.allowsEvent(event.path, connection.identities())) {
                    boolean unsure = optional || !rules.allowsEvent(event.path, identities);
                    due.add(new Due(new Event(zxid, event.type, event.path), unsure));
                }
            });
            held.clear();
        }

        private boolean fire(Effect.Event event) {
            boolean fires = watches.contains(new Watch(Watch.Kind.PERSISTENT, event.path()));
            for (Watch standard : Watch.endedBy(event.type(), event.path())) {
                fires |= watches.remove(standard);
            }
            return fires || (event.type() != Effect.CHILDREN_CHANGED && isCovered(event.path()));
        }

        private boolean isCovered(String path) {
            return watches.contains(new Watch(Watch.Kind.RECURSIVE, path))
                    || (!path.equals(Paths.ROOT) && isCovered(Paths.parent(path)));
        }

        void received(Event event) {
            if (event.zxid == REPLAYED && restoring != null) {
                replayed.add(event);
                return;
            }
            advanceTo(event.zxid);
            lastEventZxid = event.zxid;
            Due skipped = null;
            for (int i = 0; i < due.size(); i++) {
                Due each = due.get(i);
                if (each.event.equals(event)) {
                    if (skipped != null) {
                        throw missing(skipped, event.zxid);
                    }
                    due.remove(i);
                    return;
                }
                if (!each.optional && !mayOvertake(event, each.event)) {
                    skipped = each;
                }
            }
            throw new Violation(CAUSED, connection + " got " + text(event));
        }

        /**
         * The ephemerals of a session are deleted in any order. The order of held events is not
         * modelled.
         */
        private boolean mayOvertake(Event event, Event other) {
            return event.zxid == other.zxid
                    && (history.txn(event.zxid).txn() instanceof Txn.CloseSession
                            || model.effect(event.zxid).changed.containsKey(ModelRules.PATH));
        }

        void heard(long zxid) {
            advanceTo(zxid);
            for (Due each : due) {
                if (!each.optional) {
                    throw missing(each, zxid);
                }
            }
            due.clear();
            if (zxid < lastEventZxid) {
                throw new Violation(
                        "an event follows the replies from before its change",
                        "%s got a reply of %s after an event of %s"
                                .formatted(
                                        connection,
                                        Zxid.toString(zxid),
                                        Zxid.toString(lastEventZxid)));
            }
            // If the connection breaks now, the client restores its watches from this zxid.
            if (restoring != null) {
                counts.checked(MISSED);
                List<Event> expected =
                        replay(zxid, new LinkedHashSet<>()).stream()
                                .filter(event -> isAllowed(event, zxid))
                                .toList();
                if (!expected.equals(replayed)) {
                    throw new Violation(
                            MISSED,
                            "%s got %s and then a reply of %s, but it had missed %s"
                                    .formatted(
                                            connection, replayed, Zxid.toString(zxid), expected));
                }
            }
        }

        private Violation missing(Due missed, long zxid) {
            return new Violation(
                    FIRST,
                    "%s did not get %s, and has seen %s"
                            .formatted(connection, text(missed.event), Zxid.toString(zxid)));
        }

        private static String text(Event event) {
            return "event " + event.type + " of " + event.path + " at " + Zxid.toString(event.zxid);
        }

        void completed(Operation operation) {
            identities = operation.identities();
            Watch set = Watch.setBy(operation);
            if (set != null) {
                watches.add(set);
            }
            switch (operation.op()) {
                case SET_WATCHES, SET_WATCHES2 -> {
                    for (Event event : replay(operation.zxid(), watches)) {
                        if (!isAllowed(event, operation.zxid())
                                && model.rules(operation.zxid()).isOnTrial()) {
                            hold(event.type, event.path, false);
                        }
                    }
                    restoring = null;
                    replayed.clear();
                }
                case CHECK_WATCHES -> match(operation, false);
                case REMOVE_WATCHES -> match(operation, true);
                default -> {}
            }
        }

        private boolean isAllowed(Event replayed, long zxid) {
            return model.rules(zxid).allowsEvent(replayed.path, restoring.identities());
        }

        private void match(Operation operation, boolean removes) {
            if (operation.isOk() || operation.error() == ErrorCode.NOWATCHER.code()) {
                boolean found = false;
                for (Watch named : Watch.namedBy(operation.request())) {
                    found |= removes ? watches.remove(named) : watches.contains(named);
                }
                Answer.of(found ? ErrorCode.OK : ErrorCode.NOWATCHER)
                        .check(RepliesMatchRequests.RULE, operation);
            }
        }

        /** The events of setWatches in that state. Adds the watches that it sets. */
        private List<Event> replay(long zxid, Set<Watch> set) {
            SetWatches asked = restoring.request().watches;
            List<Event> events = new ArrayList<>();
            for (String path : asked.data()) {
                replay(new Watch(Watch.Kind.DATA, path), zxid, events, set);
            }
            for (String path : asked.exist()) {
                replay(new Watch(Watch.Kind.CREATE, path), zxid, events, set);
            }
            for (String path : asked.child()) {
                replay(new Watch(Watch.Kind.CHILDREN, path), zxid, events, set);
            }
            asked.persistent().forEach(path -> set.add(new Watch(Watch.Kind.PERSISTENT, path)));
            asked.persistentRecursive()
                    .forEach(path -> set.add(new Watch(Watch.Kind.RECURSIVE, path)));
            return events;
        }

        private void replay(Watch watch, long zxid, List<Event> events, Set<Watch> set) {
            Znode znode = model.at(watch.path(), zxid);
            int type = missed(watch.kind(), znode, restoring.request().watches.relativeZxid());
            if (type == 0) {
                set.add(watch);
            } else if (type == Effect.DELETED
                    || Permissions.allow(znode.acl(), Acl.READ, restoring.identities())) {
                events.add(new Event(REPLAYED, type, watch.path()));
            }
        }

        /** The type of the event; 0 for none. */
        private static int missed(Watch.Kind kind, Znode znode, long seenZxid) {
            if (kind == Watch.Kind.CREATE) {
                return znode.exists() ? Effect.CREATED : 0;
            }
            if (!znode.exists()) {
                return Effect.DELETED;
            }
            if (kind == Watch.Kind.DATA) {
                return znode.stat().mzxid() > seenZxid ? Effect.DATA_CHANGED : 0;
            }
            return znode.stat().pzxid() > seenZxid ? Effect.CHILDREN_CHANGED : 0;
        }
    }
}
