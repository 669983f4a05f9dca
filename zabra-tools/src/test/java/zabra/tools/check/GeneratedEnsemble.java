package zabra.tools.check;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.consensus.quorum.Membership;

/** The answers of a random ensemble with random faults, and the truth behind them. */
final class GeneratedEnsemble {
    enum Fault {
        NONE,
        DOWN,
        FROZEN,
        SEARCHING,
        LATE,
        SLOW_DISK,
        FAILING_DISK,
        FAILING_RESTART,
        UNKNOWN_RESTART,
        TAKES_NO_CONNECTION,
        CLOSED_CLIENT_PORT,
        ZOOKEEPER
    }

    final Membership members;
    final Map<Long, Fault> faults = new TreeMap<>();

    /** -1 if too few voters run. */
    final long leader;

    private final Random random;
    private final List<ServerFacts.Link> links = new ArrayList<>();
    private final int zones;
    private final int connections;
    private final long writeAgeMillis;

    GeneratedEnsemble(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        members = members(1 + random.nextInt(7), random.nextInt(3) / 2);
        zones = 1 + random.nextInt(5);
        writeAgeMillis = random.nextBoolean() ? 0 : 60_000;
        for (long sid : members.members().keySet()) {
            faults.put(
                    sid,
                    random.nextInt(4) == 0
                            ? Fault.values()[random.nextInt(Fault.values().length)]
                            : Fault.NONE);
        }
        List<Long> voters = members.voters().stream().filter(this::runs).toList();
        leader = isQuorum(voters) ? voters.get(random.nextInt(voters.size())) : -1;
        boolean cut = random.nextInt(4) == 0;
        long ageMillis = random.nextInt(10) == 0 ? 30_000 : 0;
        for (long from : members.members().keySet()) {
            for (long to : voters) {
                if (from != to && runs(from)) {
                    links.add(
                            new ServerFacts.Link(
                                    from,
                                    to,
                                    true,
                                    cut && random.nextInt(12) == 0 ? "no answer" : "",
                                    ageMillis));
                    links.add(new ServerFacts.Link(from, to, false, "", ageMillis));
                }
            }
        }
        connections = random.nextInt(8) == 0 ? 55 : 1;
    }

    private Membership members(int voters, int observers) {
        StringBuilder lines = new StringBuilder();
        for (int sid = 1; sid <= voters + observers; sid++) {
            lines.append(
                    "server.%d=h%d:1:2%s\n".formatted(sid, sid, sid > voters ? ":observer" : ""));
        }
        if (random.nextInt(5) == 0) {
            lines.append(
                    IntStream.rangeClosed(1, voters)
                            .mapToObj(Integer::toString)
                            .collect(Collectors.joining(":", "group.1=", "\n")));
            lines.append("weight.1=" + (2 + random.nextInt(3)));
        }
        return Membership.parse(lines.toString());
    }

    boolean isQuorum(Collection<Long> sids) {
        return members.quorums().containsQuorum(new TreeSet<>(sids));
    }

    /** Whether the server follows or leads, if there is a leader. */
    boolean runs(long sid) {
        return !Set.of(Fault.DOWN, Fault.FROZEN, Fault.SEARCHING).contains(faults.get(sid));
    }

    /** Whether the other voters could elect a leader and commit. */
    boolean survivesLossOf(long lost) {
        List<Long> left =
                members.voters().stream().filter(sid -> sid != lost && runs(sid)).toList();
        Set<Fault> unfit = Set.of(Fault.SLOW_DISK, Fault.FAILING_DISK, Fault.TAKES_NO_CONNECTION);
        // Only a leader that runs Zabra can know of a broken link.
        boolean cut =
                faults.get(leader) != Fault.ZOOKEEPER
                        && faults.get(leader) != Fault.TAKES_NO_CONNECTION
                        && links.stream()
                                .anyMatch(link ->
                                        link.fails()
                                                && left.contains(link.from())
                                                && left.contains(link.to()));
        return !cut
                && isQuorum(left.stream().filter(sid -> !unfit.contains(faults.get(sid))).toList());
    }

    List<MemberStatus> answers() {
        return faults.keySet().stream().map(this::answer).toList();
    }

    private MemberStatus answer(long sid) {
        MemberStatus silent = MemberStatus.of(sid, "h" + sid, Mode.SILENT, "refused");
        return switch (faults.get(sid)) {
            case DOWN -> silent.with(Obstacle.PORT_CLOSED);
            case FROZEN -> silent.with(Obstacle.SILENCE);
            case TAKES_NO_CONNECTION -> silent.with(Obstacle.HANGS_UP);
            case LATE -> MemberStatus.late(sid, "h" + sid);
            case ZOOKEEPER -> MemberStatus.of(sid, "h" + sid, Mode.of(role(sid)), "");
            case CLOSED_CLIENT_PORT -> silent.withRelayed(facts(sid, FindingKind.RESTART));
            case SLOW_DISK -> told(sid, FindingKind.SERVER_DISK_SLOW);
            case FAILING_DISK -> told(sid, FindingKind.SERVER_DISK_FAILS);
            case FAILING_RESTART -> told(sid, FindingKind.RESTART_FAILS);
            case UNKNOWN_RESTART -> told(sid, FindingKind.RESTART_UNKNOWN);
            case SEARCHING ->
                    told(sid, sid % 2 == 0 ? FindingKind.RESTART : FindingKind.RESTART_FAILS);
            case NONE -> told(sid, FindingKind.RESTART);
        };
    }

    String role(long sid) {
        if (leader < 0 || !runs(sid)) {
            return "looking";
        }
        return sid == leader ? "leader" : members.isVoter(sid) ? "follower" : "observer";
    }

    private MemberStatus told(long sid, FindingKind own) {
        return MemberStatus.of(facts(sid, own), "h" + sid, 0);
    }

    private ServerFacts facts(long sid, FindingKind own) {
        Optional<List<Long>> heard =
                Optional.of(
                        faults.keySet().stream()
                                .filter(other -> other != sid && runs(other))
                                .toList());
        return new ServerFacts(
                sid,
                "",
                "z" + sid % zones,
                new ServerFacts.State(
                        role(sid),
                        5,
                        0,
                        0,
                        "",
                        Optional.of(writeAgeMillis),
                        1,
                        1,
                        Optional.empty(),
                        Optional.of(0L)),
                "",
                List.of(),
                new ServerFacts.Evidence(
                        Optional.empty(),
                        Optional.empty(),
                        sid == leader ? links : List.of(),
                        heard.filter(_ -> sid == leader),
                        Optional.of(0L),
                        "",
                        Optional.of(
                                ServerFacts.Connections.of(
                                        Map.of(InetAddress.getLoopbackAddress(), connections),
                                        1000,
                                        60)),
                        Optional.of(true),
                        Optional.empty(),
                        Optional.empty()),
                List.of(ServerFacts.OwnFinding.of(own.found("Planted."))),
                true,
                List.of());
    }

    @Override
    public String toString() {
        return members.text()
                + "\nleader "
                + leader
                + ", "
                + faults
                + ", "
                + links.stream().filter(ServerFacts.Link::fails).toList();
    }
}
