package zabra.consensus.zab.handover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.QuorumMessage.Probe;
import zabra.protocol.quorum.QuorumMessage.Probed;

/**
 * The leader's evidence for operators that the members could hold the next election. Each member
 * opens a new connection to both ports of each voter, as with the {@link Probes} of a move. No
 * decision depends on the results, and ZooKeeper takes no part.
 */
public final class LinkProbes {

    /** Longer than a connection and its answer may take. The probe is then sent again. */
    private static final long LOST_MILLIS = 20_000;

    /**
     * A member makes one probe after the other, so that many handshakes at once delay no heartbeat.
     * The next probe does not wait for a probe of this age, which may hang.
     */
    public static final long SLOW_MILLIS = 200;

    /** The way from one member to one port of a voter. */
    public record Link(long from, long to, boolean election) {}

    /**
     * @param problem empty if the probe has succeeded
     * @param beganAt when the leader has asked for the probe
     */
    public record Result(String problem, long beganAt) {}

    /** The last result of a link, and since when the next probe waits or runs. */
    public record State(Link link, Optional<Result> result, OptionalLong runsSince) {}

    /** One member. A learner that connects again may have restarted, and is another end. */
    private record End(long sid, Optional<Learner> learner) {}

    private record Key(End from, End to, boolean election) {}

    private static final class Entry {
        Optional<Result> result = Optional.empty();

        /** Since when a probe waits for its turn, or runs. */
        OptionalLong dueSince = OptionalLong.empty();

        OptionalLong sentAt = OptionalLong.empty();
        long round;
    }

    private final Server server;
    private final Leader leader;
    private Map<Key, Entry> entries = new LinkedHashMap<>();

    /** These rounds are negative, and those of a move are positive. */
    private long round;

    private Consumer<List<State>> listener = _ -> {};

    public LinkProbes(Server server, Leader leader) {
        this.server = server;
        this.leader = leader;
    }

    /**
     * Probes the links without a recent result, and returns the state of all links.
     *
     * @param goodMillis for how long a success is recent
     * @param badMillis the same for a failure
     */
    public List<State> refresh(long goodMillis, long badMillis) {
        Map<Key, Entry> present = new LinkedHashMap<>();

        for (Key key : keys()) {
            Entry entry = entries.getOrDefault(key, new Entry());
            present.put(key, entry);
            if (isDue(entry, goodMillis, badMillis)) {
                entry.dueSince = OptionalLong.of(server.now());
                entry.sentAt = OptionalLong.empty();
            }
        }
        entries = present;
        present.keySet().stream().map(Key::from).distinct().forEach(this::beginNext);
        return states();
    }

    /** Sets who gets the state of all links after each answer. */
    public void listen(Consumer<List<State>> answered) {
        listener = answered;
    }

    private List<State> states() {
        List<State> states = new ArrayList<>();
        entries.forEach((key, entry) ->
                states.add(
                        new State(
                                new Link(key.from.sid, key.to.sid, key.election),
                                entry.result,
                                entry.dueSince)));
        return states;
    }

    private List<Key> keys() {
        Map<Long, End> ends = new TreeMap<>();
        for (Learner learner : leader.learners()) {
            if (learner.supportsHandover()
                    && server.roster().current().members().containsKey(learner.sid())) {
                ends.put(learner.sid(), new End(learner.sid(), Optional.of(learner)));
            }
        }
        ends.put(server.sid(), new End(server.sid(), Optional.empty()));
        List<Key> keys = new ArrayList<>();
        for (End from : ends.values()) {
            for (End to : ends.values()) {
                if (from.sid != to.sid && server.roster().isVoter(to.sid)) {
                    keys.add(new Key(from, to, true));
                    keys.add(new Key(from, to, false));
                }
            }
        }
        return keys;
    }

    private boolean isDue(Entry entry, long goodMillis, long badMillis) {
        if (entry.dueSince.isPresent()) {
            return entry.sentAt.isPresent()
                    && server.now() - entry.sentAt.getAsLong() >= LOST_MILLIS;
        }
        return entry.result
                .map(last ->
                        server.now() - last.beganAt
                                >= (last.problem.isEmpty() ? goodMillis : badMillis))
                .orElse(true);
    }

    private void beginNext(End from) {
        List<Map.Entry<Key, Entry>> due =
                entries.entrySet().stream()
                        .filter(one ->
                                one.getKey().from.equals(from)
                                        && one.getValue().dueSince.isPresent())
                        .toList();
        if (due.stream()
                .flatMapToLong(one -> one.getValue().sentAt.stream())
                .noneMatch(sentAt -> server.now() - sentAt < SLOW_MILLIS)) {
            due.stream()
                    .filter(one -> one.getValue().sentAt.isEmpty())
                    .min(Comparator.comparingLong(one -> one.getValue().dueSince.orElseThrow()))
                    .ifPresent(one -> begin(one.getKey(), one.getValue()));
        }
    }

    private void begin(Key key, Entry entry) {
        long thisRound = --round;
        long target = key.election ? Probe.electionPort(key.to.sid) : key.to.sid;
        entry.round = thisRound;
        entry.sentAt = OptionalLong.of(server.now());
        key.from.learner.ifPresentOrElse(
                learner -> learner.send(new Probe(thisRound, target)),
                () ->
                        server.effects()
                                .probe(
                                        target,
                                        problem ->
                                                answered(
                                                        server.sid(),
                                                        new Probed(thisRound, target, problem))));
    }

    /** Ignores the answers to other probes. */
    public void answered(long member, Probed answer) {
        entries.forEach((key, entry) -> {
            if (entry.round == answer.round()
                    && key.from.sid == member
                    && entry.sentAt.isPresent()) {
                entry.result = Optional.of(new Result(answer.problem(), entry.sentAt.getAsLong()));
                entry.sentAt = OptionalLong.empty();
                entry.dueSince = OptionalLong.empty();
                beginNext(key.from);
                listener.accept(states());
            }
        });
    }
}
