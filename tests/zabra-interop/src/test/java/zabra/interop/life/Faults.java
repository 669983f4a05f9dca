package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import zabra.interop.baddays.Time;
import zabra.interop.ensemble.NamespaceNetwork;
import zabra.interop.ensemble.Namespaces;

/** Unplanned events. While a fault lasts, the status must still know which server may stop. */
final class Faults {
    /** Only this fault may end the sessions of the applications. */
    static final String LONG_CUT = "cut the clients off for longer than their timeout";

    private static final Duration BRIEFLY = Duration.ofSeconds(5);

    /** Longer than the failover timeout, and shorter than syncLimit. */
    private static final Duration HICCUP = Duration.ofMillis(1_500);

    private static final Duration BETWEEN_HICCUPS = Duration.ofSeconds(5);
    private static final int HICCUPS = 8;
    private static final int ELECTIONS_MAX = 3;

    private final SecuredEnsemble machines;
    private final InstalledEnsemble ensemble;
    private final NamespaceNetwork network;
    private final StatusAudit audit;

    Faults(SecuredEnsemble machines, StatusAudit audit) {
        this.machines = machines;
        this.audit = audit;
        ensemble = machines.installed();
        network = ensemble.site().network();
    }

    List<Step> all() {
        return List.of(
                new Step("kill the leader's machine", this::killLeader),
                new Step("kill all machines", this::killAll),
                new Step("freeze the leader", () -> freeze(ensemble.leader())),
                new Step("freeze a follower", () -> freeze(follower())),
                new Step(
                        "cut the leader off",
                        () -> cut(() -> network.cutOff(List.of(ensemble.leader())))),
                new Step(
                        "cut a link of the leader",
                        () -> cut(() -> network.cut(ensemble.leader(), follower()))),
                new Step("cut the link between the followers", this::cutFollowers),
                new Step("freeze the leader again and again", () -> repeat(this::freezeBriefly)),
                new Step("cut the leader off again and again", () -> repeat(this::cutBriefly)),
                new Step("lose the leader's disks", this::loseDisks),
                new Step("cut the clients off", () -> cutClients(BRIEFLY)),
                new Step(LONG_CUT, () -> cutClients(LatchLoad.SESSION_TIMEOUT.multipliedBy(2))));
    }

    private int follower() throws Exception {
        return ensemble.membersWithLeaderLast().getFirst();
    }

    private void killLeader() throws Exception {
        machines.kill(ensemble.leader());
        Time.pass(BRIEFLY);
        machines.startMissing();
    }

    /**
     * The backups start after the servers, because all machines share the cores of the test. On two
     * cores, six programs can need longer for their start than a client waits for its session.
     */
    private void killAll() throws Exception {
        for (int id : ensemble.members()) {
            machines.kill(id);
        }
        Time.pass(BRIEFLY);
        for (int id : ensemble.members()) {
            ensemble.start(id);
        }
        ensemble.awaitServers();
        machines.startMissing();
    }

    private void freeze(int id) throws Exception {
        freeze(id, this::waitAndTestTheStatus);
    }

    private void freeze(int id, Step.Action meanwhile) throws Exception {
        String pid = Long.toString(ensemble.server(id).process().pid());
        Namespaces.run(List.of("kill", "-STOP", pid));
        try {
            meanwhile.run();
        } finally {
            Namespaces.run(List.of("kill", "-CONT", pid));
        }
    }

    private void waitAndTestTheStatus() throws Exception {
        Time.pass(BRIEFLY);
        audit.killAServerThatMayStop();
    }

    /** The servers must learn to sit out a brief fault that recurs. */
    private void repeat(Step.Action hiccup) throws Exception {
        long before = ensemble.site().epoch(ensemble.leader());
        for (int i = 0; i < HICCUPS; i++) {
            hiccup.run();
            Time.pass(BETWEEN_HICCUPS);
            ensemble.awaitServers();
        }
        long elections = ensemble.site().epoch(ensemble.leader()) - before;
        System.out.printf("%d brief faults have caused %d elections.%n", HICCUPS, elections);
        assertThat(elections).as("elections").isLessThanOrEqualTo(ELECTIONS_MAX);
    }

    private void freezeBriefly() throws Exception {
        freeze(ensemble.leader(), () -> Time.pass(HICCUP));
    }

    private void cutBriefly() throws Exception {
        network.cutOff(List.of(ensemble.leader()));
        Time.pass(HICCUP);
        network.heal();
    }

    private void cutFollowers() throws Exception {
        List<Integer> followers = ensemble.membersWithLeaderLast();
        cut(() -> network.cut(followers.get(0), followers.get(1)));
    }

    private void cut(Step.Action cut) throws Exception {
        cut.run();
        try {
            waitAndTestTheStatus();
        } finally {
            network.heal();
        }
    }

    private void loseDisks() throws Exception {
        int id = ensemble.leader();
        machines.kill(id);
        machines.replaceDisks(id);
        machines.startMissing();
    }

    private void cutClients(Duration length) throws InterruptedException {
        network.cutOff(List.of(Site.CLIENTS));
        Time.pass(length);
        network.heal();
    }
}
