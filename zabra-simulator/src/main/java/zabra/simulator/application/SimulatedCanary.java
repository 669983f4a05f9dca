package zabra.simulator.application;

import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import zabra.bench.canary.Canary;
import zabra.bench.canary.Event;
import zabra.bench.canary.Gap;
import zabra.bench.canary.History;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Write;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * Runs the canary of {@code zabra canary}, pauses and kills it, and sets its clock. Each accusation
 * of the canary ends the simulation, with the guarantee as its rule.
 */
public final class SimulatedCanary {
    /** Nobody else touches its znodes. */
    public static final String UNDISTURBED = "the canary blames nobody else";

    private static final List<Gap> BLAME =
            List.of(Gap.EARLIER_WRITES, Gap.FOREIGN_WRITE, Gap.EPHEMERAL);
    private static final String WRITES = "the canary writes at healed servers";
    private static final String OWN_PAUSE = "a pause of the canary is no outage";
    private static final long WRITES_WITHIN_MILLIS = 120_000;

    private final World world;
    private final List<String> servers;
    private final RuleCounts counts;
    private final Dice dice;
    private final Duration timeout;
    private final int rate;
    private CanaryProcess life;
    private int lives;
    private long wallOffsetMillis;
    private boolean faults = true;

    public SimulatedCanary(World world, List<String> servers, int tickMillis, RuleCounts counts) {
        this.world = world;
        this.servers = servers.stream().map(name -> name + ":2181").toList();
        this.counts = counts;
        dice = world.dice().named(CanaryProcess.HOST);
        timeout = Duration.ofMillis((long) tickMillis * dice.pick(List.of(4, 10, 20)));
        rate = dice.pick(List.of(20, 100, 300));
    }

    public void start() {
        begin(List.of(), History.empty(true));
        strike();
    }

    /** The requests that got a reply. */
    public long answered() {
        Summary.Requests requests = life.canary().summary().requests();
        return requests.sent() - requests.unanswered();
    }

    private void strike() {
        if (!faults) {
            return;
        }
        switch (dice.between(0, 7)) {
            case 0 -> restart();
            case 1 -> life.pause(dice.between(0L, 2_000 * timeout.toMillis()));
            case 2 -> {
                wallOffsetMillis += dice.between(-100_000L, 100_000L);
                life.setWallOffset(wallOffsetMillis);
            }
            default -> {}
        }
        world.time().after(dice.between(0L, 6_000_000L), this::strike);
    }

    /** The servers are healed. Checks that the canary notices, and does not blame them for more. */
    public void finish(LongConsumer runFor) {
        faults = false;
        awaitWrites(runFor);
        if (dice.oneIn(3)) {
            // Long enough for the canary to miss the expiry of a session that it has left.
            runFor.accept(3 * timeout.toMillis() + 15_000);
            List<Summary.Place> before = places();
            long pauseMillis = 2 * timeout.toMillis() + 10_000;
            life.pause(1_000 * pauseMillis);
            runFor.accept(pauseMillis + 1);
            awaitWrites(runFor);
            expectNoOutageSince(before, pauseMillis);
        }
        life.kill();
        countChecks();
    }

    private List<Summary.Place> places() {
        return life.canary().summary().at().present();
    }

    private void awaitWrites(LongConsumer runFor) {
        counts.checked(WRITES);
        long deadline = world.time().nowMillis() + WRITES_WITHIN_MILLIS;
        List<Summary.Place> before = places();
        for (int i = 0; i < before.size(); i++) {
            while (places().get(i).writes() == before.get(i).writes()) {
                if (world.time().nowMillis() > deadline) {
                    throw new Violation(WRITES, places().toString());
                }
                runFor.accept(500);
            }
        }
    }

    private void expectNoOutageSince(List<Summary.Place> before, long pauseMillis) {
        counts.checked(OWN_PAUSE);
        List<Summary.Place> after = places();
        for (int i = 0; i < after.size(); i++) {
            Summary.Place was = before.get(i);
            if (after.get(i).outageMillis() - was.outageMillis() >= pauseMillis
                    || after.get(i).expiredSessions() > was.expiredSessions()) {
                throw new Violation(OWN_PAUSE, was + " became " + after.get(i));
            }
        }
    }

    private void onEvent(Event event) {
        world.trace().line(CanaryProcess.HOST, event.toString());
        if (event instanceof Event.Broken broken) {
            throw new Violation(broken.guarantee().text(), broken.message() + " " + broken.proof());
        }
        if (event instanceof Event.Notice notice && BLAME.contains(notice.gap())) {
            throw new Violation(UNDISTURBED, notice.message());
        }
    }

    private void begin(List<Write> remembered, History past) {
        String run = CanaryProcess.HOST + ++lives;
        Canary.Plan plan = new Canary.Plan(servers, "/canary/one", run, rate, remembered, past);
        life = new CanaryProcess(world, plan, timeout, wallOffsetMillis, this::onEvent);
    }

    /** After a power failure, the state file may lack the newest writes. */
    private void restart() {
        History past = life.kill().history();
        List<Write> writes = life.canary().lastWrites();
        begin(writes.subList(0, writes.isEmpty() ? 0 : dice.between(1, writes.size())), past);
    }

    private void countChecks() {
        for (Summary.Checked each : life.canary().summary().found().guarantees()) {
            for (long i = 0; i < each.checks(); i++) {
                counts.checked(each.guarantee().text());
            }
        }
    }
}
