package zabra.simulator.scoreboard;

import static zabra.simulator.scoreboard.Harm.DEAD_ELECTION_CONNECTIONS;
import static zabra.simulator.scoreboard.Harm.DEAD_LINKS;
import static zabra.simulator.scoreboard.Harm.FREEZE;
import static zabra.simulator.scoreboard.Harm.HANG_LOG;
import static zabra.simulator.scoreboard.Harm.ISOLATE;
import static zabra.simulator.scoreboard.Harm.KILL;
import static zabra.simulator.scoreboard.Harm.REBOOT;
import static zabra.simulator.scoreboard.Harm.RESTART;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;

/** The scripts of the lasting faults. When a script returns, a quorum of voters is healthy. */
final class LastingFaults {
    private static final long AWAY_MILLIS_MAX = 3_000;

    /** An epoch begins within this time after its election. */
    private static final long START_MICROS_MAX = 8_000;

    private LastingFaults() {}

    static void alone(Stage stage) {
        stage.harm(stage.plan().pick(Harm.ANY), mostlyLeader(stage));
    }

    /** As in a rolling restart, a voter is down, and returns after the fault. */
    static void withVoterDown(Stage stage) {
        killSpareVoters(stage);
        alone(stage);
        passWhileAway(stage);
        stage.revive(stage.followers().getFirst(), List.of());
    }

    static void inElection(Stage stage) {
        Machine leader = stage.leader();
        if (stage.plan().oneIn(4)) {
            stage.harm(DEAD_ELECTION_CONNECTIONS, leader);
            stage.harm(DEAD_ELECTION_CONNECTIONS, stage.followers().getFirst());
        }
        stage.harm(KILL, leader);
        harmAfterElection(stage, stage.followers(), 1_000);
        if (stage.voters().size() == 3) {
            passWhileAway(stage);
            stage.revive(leader, List.of());
        }
    }

    static void inFirstStart(Stage stage) {
        stage.servers().forEach(server -> stage.harm(KILL, server));
        stage.servers().forEach(Machine::start);
        harmAfterElection(stage, stage.voters(), 3_000);
    }

    private static void harmAfterElection(Stage stage, List<Machine> voters, long waitMillis) {
        stage.passUntil(() -> elected(voters).isPresent(), waitMillis);
        Machine elected = elected(voters).orElse(voters.getFirst());
        stage.passMicros(stage.plan().between(0L, START_MICROS_MAX));
        Machine victim = isMostly(stage) ? elected : Ensembles.without(voters, elected).getFirst();
        stage.harm(anyOrReboot(stage), victim);
    }

    private static Optional<Machine> elected(List<Machine> voters) {
        return voters.stream().filter(each -> awaitedLeader(each) == each.sid()).findFirst();
    }

    /** The leader of a server that does not serve yet; -1 for none. */
    private static long awaitedLeader(Machine server) {
        return server.tree() == null || server.isServing() ? -1 : server.member().view().leader();
    }

    /** The fault hits the leader, or the follower that the joining voter must replace. */
    static void inJoin(Stage stage) {
        killSpareVoters(stage);
        Machine joiner = stage.followers().getFirst();
        joiner.start();
        stage.passUntil(() -> awaitedLeader(joiner) >= 0, 2_000);
        stage.passMicros(stage.plan().between(0L, START_MICROS_MAX / 4));
        Machine victim = stage.plan().oneIn(2) ? stage.followers().getLast() : stage.leader();
        stage.harm(anyOrReboot(stage), victim);
    }

    /** The fault comes between the request that adds a voter, and shortly after its commit. */
    static void inChangeOfMembers(Stage stage) {
        Machine added = stage.startNewServer();
        ScriptedClient administrator = stage.connect("administrator", stage.leader(), 30_000);
        stage.await(added::isServing);
        stage.pass(stage.plan().between(300, 500));
        stage.addVoter(administrator, added);
        stage.passMicros(stage.plan().between(0L, START_MICROS_MAX));
        administrator.walkAway();
        alone(stage);
    }

    /** Paths and quorum ports are blocked at random, except within one quorum. */
    static void partialPartition(Stage stage) {
        List<Machine> order = new ArrayList<>(stage.followers());
        order.add(isMostly(stage) ? order.size() : 0, stage.leader());
        List<Machine> quorum = order.subList(0, order.size() / 2 + 1);
        for (Machine from : order) {
            for (Machine to : Ensembles.without(order, from)) {
                if (!(quorum.contains(from) && quorum.contains(to)) && stage.plan().oneIn(2)) {
                    block(stage, from, to);
                }
            }
        }
        if (stage.plan().oneIn(2)) {
            passWhileAway(stage);
            stage.harm(RESTART, stage.leader());
        }
    }

    private static void block(Stage stage, Machine from, Machine to) {
        stage.meter().harmed(from.name());
        stage.meter().harmed(to.name());
        if (stage.plan().oneIn(2)) {
            stage.tell("cut " + from.name() + " to", to);
            stage.network().cut(from.name(), to.name());
        } else {
            stage.tell("block " + from.name() + " at", to);
            stage.network().blockPort(from.name(), Ensembles.quorumPort(to));
        }
    }

    /** Any voters fail, and only one quorum heals. */
    static void several(Stage stage) {
        Dice plan = stage.plan();
        List<Machine> order = new ArrayList<>(stage.followers());
        order.add(plan.between(0, order.size()), stage.leader());
        List<Machine> quorum = order.subList(0, order.size() / 2 + 1);
        List<Machine> victims = new ArrayList<>(order.subList(quorum.size(), order.size()));
        for (int left = plan.between(1, 3); left > 0; left--) {
            victims.add(plan.between(0, victims.size()), plan.pick(quorum));
        }
        List<Harm> faults =
                List.of(
                        KILL,
                        REBOOT,
                        FREEZE,
                        FREEZE,
                        ISOLATE,
                        HANG_LOG,
                        DEAD_LINKS,
                        DEAD_ELECTION_CONNECTIONS,
                        RESTART);
        for (Machine victim : victims) {
            stage.harm(plan.pick(faults), victim);
            stage.pass(
                    plan.pick(
                            List.of(
                                    0L,
                                    plan.between(1L, 30L),
                                    plan.between(30L, AWAY_MILLIS_MAX))));
        }
        quorum.forEach(server -> stage.revive(server, quorum));
    }

    /** The spare voters stay down, and a link that the quorum needs dies unnoticed. */
    static void lastLink(Stage stage) {
        killSpareVoters(stage);
        stage.harm(stage.plan().oneIn(2) ? DEAD_LINKS : REBOOT, mostlyLeader(stage));
    }

    private static void killSpareVoters(Stage stage) {
        stage.spareVoters().forEach(voter -> stage.harm(KILL, voter));
        passWhileAway(stage);
    }

    private static void passWhileAway(Stage stage) {
        stage.pass(stage.plan().between(0L, AWAY_MILLIS_MAX));
    }

    private static Harm anyOrReboot(Stage stage) {
        return stage.plan().oneIn(6) ? REBOOT : stage.plan().pick(Harm.ANY);
    }

    private static Machine mostlyLeader(Stage stage) {
        return isMostly(stage) ? stage.leader() : stage.followers().getLast();
    }

    private static boolean isMostly(Stage stage) {
        return stage.plan().between(1, 10) <= 6;
    }
}
