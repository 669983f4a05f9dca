package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import zabra.peer.load.RequestClass;
import zabra.protocol.Effect;
import zabra.protocol.Id;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tree.acl.Acls;

/** What one {@link AccessState} means for a client with given identities. Thread-safe. */
public final class ClientAccess {
    private static final int TEXT_CHARS_MAX = 150;

    private final AccessControl control;
    private final AccessState state;
    private final List<Id> identities;
    private final Predicate<List<Id>> administrators;
    private final boolean administrator;

    // Each is null if it does not apply to this client.
    private final @Nullable Judge enforced;
    private final @Nullable Judge rehearsed;
    private final @Nullable Recorder recorder;

    /** Null until it is needed. */
    private volatile @Nullable ClientKey key;

    ClientAccess(
            AccessControl control,
            AccessState state,
            List<Id> identities,
            Predicate<List<Id>> administrators) {
        this.control = control;
        this.state = state;
        this.identities = identities;
        this.administrators = administrators;
        this.administrator = administrators.test(identities);
        Rules rules = administrator ? null : state.enforced();
        enforced = rules == null ? null : new Judge(rules, rules.blocksOf(identities), false);
        rules = administrator ? null : state.rehearsed();
        rehearsed = rules == null ? null : new Judge(rules, rules.blocksOf(identities), true);
        UseRecord record = state.record();
        recorder = record == null || isLocal() ? null : new Recorder(record);
    }

    /** Local access is not recorded, so that an operator's reads hide no unused subtree. */
    private boolean isLocal() {
        return identities.stream().anyMatch(id -> id.scheme().equals(Acls.LOCAL_SCHEME));
    }

    /** Whether the rules and the administrators are still the same. */
    @SuppressWarnings("ReferenceEquality") // Each change makes a new state.
    public boolean isCurrent() {
        return control.state() == state && control.administrators() == administrators;
    }

    @SuppressWarnings("ReferenceEquality") // Each login makes a new list.
    public boolean isFor(List<Id> others) {
        return others == identities && isCurrent();
    }

    public boolean isAdministrator() {
        return administrator;
    }

    /** Whether the enforced rules allow all parts of the request. It counts nothing. */
    public boolean allows(RequestClass request) {
        return enforced == null || enforced.allows(request);
    }

    /** The index of the first part that the enforced rules refuse; 0 if they refuse none. */
    public int refusedPart(RequestClass request) {
        if (enforced == null || request.op() != OpCode.MULTI || !request.isComplete()) {
            return 0;
        }
        try {
            return IntStream.range(0, request.parts())
                    .filter(part -> !RequestNeeds.part(request, part, enforced))
                    .findFirst()
                    .orElse(0);
        } catch (MarshallingException e) {
            return 0;
        }
    }

    /** The same as {@link #allows(RequestClass)} for one need. */
    public boolean allows(String path, Need need) {
        return enforced == null || RequestNeeds.visit(path, need, enforced);
    }

    /** Counts a request that {@link #allows} has refused. */
    public void refused(RequestClass request) {
        if (enforced != null) {
            enforced.count(request);
        }
    }

    /** The server executes the request. The record and the rehearsal learn of it. */
    public void accepted(RequestClass request) {
        if (rehearsed != null && !rehearsed.allows(request)) {
            rehearsed.count(request);
        }
        if (recorder != null) {
            try {
                if (request.op().effect() == Effect.Read.RESTORES_WATCHES) {
                    RequestNeeds.restoredWatches(request, ifAllowed(recorder));
                } else {
                    RequestNeeds.all(request, recorder);
                }
            } catch (MarshallingException e) {
                // The server refuses the request, so it uses nothing.
            }
        }
    }

    /** Whether the client may get a watch event for this path. It counts a refusal. */
    public boolean admitsEvent(String path) {
        if (enforced != null && !enforced.admits(Refusals.EVENT, path, Need.WATCH)) {
            return false;
        }
        if (rehearsed != null) {
            rehearsed.admits(Refusals.EVENT, path, Need.WATCH);
        }
        return true;
    }

    /** Adds this client to a list of the connected clients. */
    public void addTo(UseRecord connected) {
        if (!isLocal()) {
            connected.addClient(key());
        }
    }

    /** Adds a watch or an ephemeral that the client has now to that list, and to the record. */
    public void holds(String path, Need need, UseRecord connected) {
        if (!isLocal()) {
            RequestNeeds.visit(path, need, new Recorder(connected));
        }
        if (recorder != null) {
            RequestNeeds.visit(path, need, ifAllowed(recorder));
        }
    }

    /** Anybody can restore any watch, so only a watch that the rules allow is a use. */
    private RequestNeeds.Visitor ifAllowed(Recorder target) {
        return (path, from, end, need) ->
                (enforced != null && !enforced.visit(path, from, end, need))
                        || target.visit(path, from, end, need);
    }

    /**
     * Counts a read that is no request of a session, for the refusals, the rehearsal and the
     * record.
     */
    public void tried(String path, Need need) {
        if (enforced != null && !enforced.admits(need.word(), path, need)) {
            return;
        }
        if (rehearsed != null) {
            rehearsed.admits(need.word(), path, need);
        }
        if (recorder != null) {
            RequestNeeds.visit(path, need, recorder);
        }
    }

    private ClientKey key() {
        ClientKey known = key;
        if (known == null) {
            known = ClientKey.of(identities, control.acls(), administrator);
            key = known;
        }
        return known;
    }

    private static String shorten(String text) {
        String line =
                Printable.line(text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX + 1)));
        return line.length() > TEXT_CHARS_MAX ? line.substring(0, TEXT_CHARS_MAX) + "..." : line;
    }

    /** One set of rules for this client. */
    private final class Judge implements RequestNeeds.Visitor {
        private final Rules rules;
        private final int[] blocks;
        private final boolean rehearsal;

        Judge(Rules rules, int[] blocks, boolean rehearsal) {
            this.rules = rules;
            this.blocks = blocks;
            this.rehearsal = rehearsal;
        }

        @Override
        public boolean visit(byte[] path, int from, int end, Need need) {
            return rules.allows(blocks, path, from, end, need);
        }

        boolean allows(RequestClass request) {
            try {
                return RequestNeeds.all(request, this);
            } catch (MarshallingException e) {
                return false;
            }
        }

        boolean admits(String action, String path, Need need) {
            boolean allowed = RequestNeeds.visit(path, need, this);
            if (!allowed) {
                count(action, path, need);
            }
            return allowed;
        }

        /** Counts the first need that the rules refuse. */
        void count(RequestClass request) {
            try {
                RequestNeeds.all(
                        request,
                        (path, from, end, need) -> {
                            boolean allowed = visit(path, from, end, need);
                            if (!allowed) {
                                String text =
                                        new String(path, from, end - from, StandardCharsets.UTF_8);
                                count(need.word(), text.isEmpty() ? Paths.ROOT : text, need);
                            }
                            return allowed;
                        });
            } catch (MarshallingException e) {
                count("malformed", "", null);
            }
        }

        private void count(String action, String path, @Nullable Need need) {
            if (rehearsal) {
                control.countRehearsedRefusal();
            } else {
                control.countRefusal(rules.firstBlock(blocks));
            }
            String client = shorten(key().name());
            String shown = shorten(path);
            long now = control.wallMillis();
            Refusals list = rehearsal ? state.wouldRefuse() : state.refused();
            if (list.add(client, action, shown, () -> why(path, need), now)) {
                control.listener()
                        .refused(
                                new Refusals.Row(client, action, shown, why(path, need), 1, now),
                                rehearsal);
            }
        }

        private String why(String path, @Nullable Need need) {
            return need == null
                    ? "the paths of the request cannot be read"
                    : shorten(rules.explain(blocks, path, need));
        }
    }

    /** Adds this client's needs to the record. */
    private final class Recorder implements RequestNeeds.Visitor {
        private final UseRecord record;

        /** Null before the first use. */
        private volatile UseRecord.@Nullable Entry entry;

        Recorder(UseRecord record) {
            this.record = record;
        }

        @Override
        public boolean visit(byte[] path, int from, int end, Need need) {
            long now = control.wallMillis();
            UseRecord.Entry known = entry;
            if (known == null || !known.has(path, from, end, need, now)) {
                entry = record.add(key(), path, from, end, need, now);
            }
            return true;
        }
    }
}
