package zabra.interop.baddays;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import zabra.interop.ensemble.Member;
import zabra.interop.server.FourLetterWord;

/**
 * Runs one recurring fault on one site. The fault goes on after the awaited event, so that the
 * counts of both products cover the same time.
 */
final class RecurringTrial implements AutoCloseable {
    private static final Set<State> STATES = Set.of(State.SMALL, State.LONG);

    /** The time before the first fault. */
    private static final Duration CALM = Duration.ofSeconds(2);

    /** These 5 MB take 20 s at {@link #TRANSFER_MBITS}. */
    private static final int ZNODES = 1000;

    private static final int ZNODE_BYTES = 4700;
    private static final int TRANSFER_MBITS = 2;

    /** One occurrence of the fault. It returns when the fault is over. */
    private interface Occurrence {
        void inflict(Member victim) throws Exception;
    }

    private final Site site;
    private final RecurringFault fault;
    private final Clients clients = new Clients();
    private final Stopwatch stopwatch = new Stopwatch();

    // The roles before the first fault.
    private final Member leader;
    private final Member follower;
    private final Member third;

    /** The servers that run throughout, and have clients. */
    private List<Member> bystanders = List.of();

    private long firstEpoch;

    RecurringTrial(Site site, RecurringFault fault) {
        this.site = site;
        this.fault = fault;
        leader = site.withRole(Role.LEADER);
        List<Member> others =
                site.ensemble().members().stream().filter(each -> !each.equals(leader)).toList();
        third = others.getFirst();
        follower = others.getLast();
    }

    Outcome run() throws Exception {
        switch (fault) {
            case STALLING_DISKS -> joinWhileDisksStall();
            case HICCUPS -> dropPacketsOfTheLastLink();
            case PAUSES -> pauseAllInTurns();
            case SLOW_SYNCS -> killTheLeaderOnSlowDisks();
            case LOST_QUORUM -> pauseTheLastFollower();
        }
        Optional<Duration> result = stopwatch.result();
        long waitMillis = result.orElseGet(stopwatch::elapsed).toMillis();
        long end = System.nanoTime();
        boolean recovered = Time.within(Trial.RECOVERY, () -> clients.haveAnswersSince(end));
        List<Outcome.Server> servers =
                bystanders.stream()
                        .map(each ->
                                clients.seen(
                                        each, each.equals(leader) ? "leader" : "follower", false))
                        .toList();
        Course course = new Course(epoch() - firstEpoch, result.isPresent(), waitMillis);
        Outcome outcome = new Outcome("", recovered, 0, servers, course);
        Harm.verify(
                Measure.WRITES.of(outcome, false) >= fault.length().toMillis() / 2,
                "a write waits for the fault");
        return outcome;
    }

    private void joinWhileDisksStall() throws Exception {
        third.kill();
        site.volume(third).deleteAllBut("myid");
        beginClients(leader, follower);
        clients.writers().getFirst().createRandom(ZNODES, ZNODE_BYTES);
        LinkHarms.limitIncoming(site, third, TRANSFER_MBITS);
        site.ensemble().start(third);
        stopwatch.start(List.of(third::serves));
        takeTurns(
                Duration.ofSeconds(14),
                7,
                bystanders,
                victim -> MachineHarms.delaySyncs(site, victim, Harm.HANG, fault.length()));
        LinkHarms.verifyIncoming(site, third);
    }

    private void dropPacketsOfTheLastLink() throws Exception {
        third.kill();
        beginClients(leader, follower);
        abandonLock(Duration.ofSeconds(20));
        takeTurns(
                Duration.ofSeconds(12),
                5,
                List.of(follower),
                victim -> LinkHarms.dropPackets(site, leader, victim, fault.length()));
    }

    private void pauseAllInTurns() throws Exception {
        beginClients(leader, follower, third);
        abandonLock(Duration.ofSeconds(30));
        takeTurns(Duration.ofSeconds(24), 5, bystanders, this::pause);
    }

    private void killTheLeaderOnSlowDisks() throws Exception {
        beginClients(follower, third);
        for (Member member : site.ensemble().members()) {
            MachineHarms.beginDelay(site, member, fault.length());
        }
        Time.pass(fault.length().multipliedBy(2));
        leader.kill();
        stopwatch.start(List.of(this::haveNewLeader));
        Time.pass(Duration.ofSeconds(45));
        for (Member member : site.ensemble().members()) {
            MachineHarms.endDelay(member);
        }
    }

    private boolean haveNewLeader() {
        List<String> modes = bystanders.stream().map(Member::mode).toList();
        return modes.containsAll(List.of("leader", "follower"));
    }

    private void pauseTheLastFollower() throws Exception {
        third.kill();
        beginClients(leader, follower);
        abandonLock(Duration.ofSeconds(6));
        takeTurns(Duration.ofSeconds(8), 7, List.of(follower), this::pause);
    }

    private void pause(Member victim) throws Exception {
        MachineHarms.pause(victim, fault.length());
    }

    private void beginClients(Member... members) throws Exception {
        bystanders = List.of(members);
        clients.connect(site, bystanders, STATES);
        clients.begin();
        Time.pass(CALM);
        clients.requireUndisturbed();
        firstEpoch = epoch();
    }

    private void abandonLock(Duration sessionTimeout) throws Exception {
        String lock = DeadClient.leaveLock(site.address(follower), sessionTimeout);
        List<BooleanSupplier> ends = new ArrayList<>();
        for (MeasuredClient reader : clients.readers()) {
            Harm.verify(
                    Time.within(CALM, () -> reader.finds(lock, true)), "each server has the lock");
            ends.add(() -> reader.finds(lock, false));
        }
        stopwatch.start(ends);
    }

    /** Each victim has the fault once in each period, and the turns are evenly spaced. */
    private void takeTurns(Duration period, int periods, List<Member> victims, Occurrence one)
            throws Exception {
        Duration spacing = period.dividedBy(victims.size());
        int turns = periods * victims.size();
        for (int turn = 0; turn < turns; turn++) {
            Time.pass(CALM.plus(spacing.multipliedBy(turn)).minus(stopwatch.elapsed()));
            one.inflict(victims.get(turn % victims.size()));
        }
        Time.pass(period.multipliedBy(periods).minus(stopwatch.elapsed()));
    }

    private long epoch() throws IOException {
        long zxid = 0;
        for (Member member : bystanders) {
            if (member.serves()) {
                zxid = Math.max(zxid, Long.decode(FourLetterWord.zxid(member.port())));
            }
        }
        return Math.max(firstEpoch, zxid >>> Integer.SIZE);
    }

    @Override
    public void close() {
        stopwatch.close();
        clients.close();
    }
}
