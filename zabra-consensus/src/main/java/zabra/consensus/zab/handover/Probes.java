package zabra.consensus.zab.handover;

import static zabra.consensus.zab.handover.StepDown.NEVER;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import zabra.consensus.quorum.Member;
import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.Probe;
import zabra.protocol.quorum.QuorumMessage.Probed;

/**
 * The leader's evidence that the members could join another leader. In a round of probes, this
 * server and each learner open a new connection to the quorum port of each candidate. Only an
 * answer of the candidate counts, so it also proves TLS and SASL. A round changes nothing, and a
 * new round replaces the last one.
 */
final class Probes {
    private record Result(String problem, long afterMillis) {}

    private final Server server;
    private final Leader leader;

    /** For each member, the results by their targets. */
    private final Map<Long, Map<Long, Result>> results = new TreeMap<>();

    private List<Long> candidates = List.of();
    private List<Long> targets = List.of();
    private long round;
    private long beganAt;
    private long deadline = NEVER;

    Probes(Server server, Leader leader) {
        this.server = server;
        this.leader = leader;
    }

    /**
     * Begins a round.
     *
     * @param wanted the candidates, the best first
     * @param disks whether each member must also prove that it can store an epoch
     */
    void begin(List<Learner> wanted, boolean disks, long limitMillis) {
        long thisRound = ++round;
        beganAt = server.now();
        deadline = beganAt + limitMillis;
        candidates = wanted.stream().map(Learner::sid).toList();
        targets = new ArrayList<>(candidates);
        if (disks) {
            targets.add(Probe.DISK);
        }
        results.clear();
        for (Learner learner : leader.learners()) {
            if (learner.supportsHandover()) {
                results.put(learner.sid(), new TreeMap<>());
                targets.stream()
                        .filter(target -> isNeeded(learner.sid(), target))
                        .forEach(target -> learner.send(new Probe(thisRound, target)));
            }
        }
        results.put(server.sid(), new TreeMap<>());
        for (long target : targets) {
            server.effects()
                    .probe(
                            target,
                            problem ->
                                    answered(server.sid(), new Probed(thisRound, target, problem)));
        }
    }

    /** An observer without a number gets a negative one, which may equal {@link Probe#DISK}. */
    private boolean isNeeded(long member, long target) {
        return targets.contains(target) && (target == Probe.DISK || target != member);
    }

    void answered(long member, Probed answer) {
        if (answer.round() == round
                && results.containsKey(member)
                && isNeeded(member, answer.target())) {
            results.get(member)
                    .put(answer.target(), new Result(answer.problem(), server.now() - beganAt));
        }
    }

    /** When the round ends: at once if no further answer can change the choice. */
    long endsAt() {
        for (long candidate : candidates) {
            if (isAwaited(candidate) || isAwaited(Probe.DISK)) {
                return deadline;
            }
            if (obstacles(candidate).isEmpty()) {
                break;
            }
        }
        return server.now();
    }

    private boolean isAwaited(long target) {
        return members().stream()
                .anyMatch(member ->
                        results.containsKey(member)
                                && isNeeded(member, target)
                                && result(member, target) == null);
    }

    /** The members that serve now. A learner that has joined during the round has no results. */
    private List<Long> members() {
        List<Long> members = new ArrayList<>();
        for (Learner learner : leader.learners()) {
            if (learner.supportsHandover()) {
                members.add(learner.sid());
            }
        }
        members.add(server.sid());
        return members;
    }

    private Result result(long member, long target) {
        return results.getOrDefault(member, Map.of()).get(target);
    }

    /** The candidates, those with the fewest obstacles first. */
    List<Long> ranked() {
        return candidates.stream()
                .sorted(Comparator.comparingInt(candidate -> obstacles(candidate).size()))
                .toList();
    }

    /** What the members have not proved for this candidate. Causes precede their effects. */
    List<MoveAnswer> obstacles(long candidate) {
        List<MoveAnswer> found = new ArrayList<>();
        for (long member : members()) {
            if (!results.containsKey(member)) {
                found.add(new MoveAnswer(MoveVerdict.JOINING, member));
            } else if (isNeeded(member, Probe.DISK)) {
                checkDisk(member, found);
            }
        }
        for (long member : members()) {
            Result result = result(member, candidate);
            if (isNeeded(member, candidate) && (result == null || isObstacle(member, result))) {
                String problem =
                        result == null
                                ? "no answer in " + (deadline - beganAt) + " ms"
                                : result.problem();
                found.add(
                        new MoveAnswer(
                                MoveVerdict.CANNOT_CONNECT,
                                member,
                                port(candidate) + ": " + problem));
            }
        }
        return found;
    }

    /** A removed server may still follow. The successor is right to refuse it. */
    private boolean isObstacle(long learner, Result result) {
        return result.problem().equals(Probed.NOT_ADMITTED)
                ? server.roster().isMember(learner)
                : !result.problem().isEmpty();
    }

    /** Writes wait for the links and disks during a handover, so a late answer is no proof. */
    private void checkDisk(long member, List<MoveAnswer> found) {
        Result result = result(member, Probe.DISK);
        if (result == null || result.afterMillis() > server.ticks(1) / 2) {
            found.add(
                    new MoveAnswer(
                            member == server.sid() ? MoveVerdict.SLOW_DISK : MoveVerdict.BEHIND,
                            member));
        } else if (!result.problem().isEmpty()) {
            found.add(new MoveAnswer(MoveVerdict.CANNOT_WRITE, member, result.problem()));
        }
    }

    private String port(long candidate) {
        Member member = server.roster().current().members().get(candidate);
        String name = "the quorum port of server " + candidate;
        return member == null
                ? name
                : member.endpoints().stream()
                        .map(endpoint -> endpoint.quorumAddress().toString())
                        .collect(Collectors.joining(", ", name + " (", ")"));
    }
}
