package zabra.simulator.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import zabra.bench.canary.Canary;
import zabra.bench.canary.Event;
import zabra.bench.canary.Host;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Write;
import zabra.client.ClientSession;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.World;

/**
 * Runs the canary of {@code zabra canary}, pauses and kills it, and sets its clock. Each accusation
 * of the canary ends the simulation, with the guarantee as its rule.
 */
public final class SimulatedCanary {
    /** The name of its machine. */
    public static final String HOST = "canary";

    /** Nobody else touches its znodes. */
    public static final String UNDISTURBED = "the canary blames nobody else";

    private static final String WRITES = "the canary writes at healed servers";
    private static final String OWN_PAUSE = "a pause of the canary is no outage";
    private static final long WRITES_WITHIN_MILLIS = 120_000;

    private final World world;
    private final List<String> servers;
    private final RuleCounts counts;
    private final Dice dice;
    private final Duration timeout;
    private final int rate;
    private Life life;
    private int lives;
    private long wallOffsetMillis;
    private long answered;
    private boolean faults = true;

    public SimulatedCanary(World world, List<String> servers, int tickMillis, RuleCounts counts) {
        this.world = world;
        this.servers = servers.stream().map(name -> name + ":2181").toList();
        this.counts = counts;
        dice = world.dice().named(HOST);
        timeout = Duration.ofMillis((long) tickMillis * dice.pick(List.of(4, 10, 20)));
        rate = dice.pick(List.of(20, 100, 300));
    }

    public void start() {
        life = new Life(List.of());
        strike();
    }

    /** The requests that got a reply. */
    public long answered() {
        return answered;
    }

    private void strike() {
        if (!faults) {
            return;
        }
        switch (dice.between(0, 7)) {
            case 0 -> life = new Life(life.kill());
            case 1 -> life.pause(dice.between(0L, 2_000 * timeout.toMillis()));
            case 2 -> wallOffsetMillis += dice.between(-100_000L, 100_000L);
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
            Summary before = life.canary.summary();
            long pauseMillis = 2 * timeout.toMillis() + 10_000;
            life.pause(1_000 * pauseMillis);
            runFor.accept(pauseMillis + 1);
            awaitWrites(runFor);
            expectNoOutageSince(before, pauseMillis);
        }
        life.kill();
    }

    private void awaitWrites(LongConsumer runFor) {
        counts.checked(WRITES);
        long deadline = world.time().nowMillis() + WRITES_WITHIN_MILLIS;
        List<Summary.Place> before = life.canary.summary().places();
        for (int i = 0; i < before.size(); i++) {
            while (life.canary.summary().places().get(i).writes() == before.get(i).writes()) {
                if (world.time().nowMillis() > deadline) {
                    throw new Violation(WRITES, life.canary.summary().places().toString());
                }
                runFor.accept(500);
            }
        }
    }

    private void expectNoOutageSince(Summary before, long pauseMillis) {
        counts.checked(OWN_PAUSE);
        List<Summary.Place> after = life.canary.summary().places();
        for (int i = 0; i < after.size(); i++) {
            Summary.Place was = before.places().get(i);
            if (after.get(i).outageMillis() - was.outageMillis() >= pauseMillis
                    || after.get(i).expiredSessions() > was.expiredSessions()) {
                throw new Violation(OWN_PAUSE, was + " became " + after.get(i));
            }
        }
    }

    private void onEvent(Event event) {
        world.trace().line(HOST, event.toString());
        if (event instanceof Event.Broken broken) {
            throw new Violation(broken.guarantee().text(), broken.message() + " " + broken.proof());
        }
        if (event instanceof Event.Notice notice && notice.message().startsWith("Somebody")) {
            throw new Violation(UNDISTURBED, notice.message());
        }
    }

    /** One process. Each of its clients has its own threads, which pause and end with it. */
    private final class Life implements Host {
        private final String name = HOST + ++lives;
        private final Incarnation main = new SimulatedDriver(world, name, HOST).process();
        private final List<Incarnation> threads = new ArrayList<>(List.of(main));
        private final Canary canary;

        Life(List<Write> remembered) {
            Canary.Plan plan = new Canary.Plan(servers, "/canary/one", name, rate, remembered);
            canary = new Canary(plan, this, SimulatedCanary.this::onEvent);
            canary.start();
        }

        void pause(long micros) {
            threads.forEach(thread -> thread.pause(micros));
        }

        /** Returns what its state file has, which may lack the newest writes. */
        List<Write> kill() {
            threads.forEach(Incarnation::end);
            Summary summary = canary.summary();
            answered += summary.requests().sent() - summary.requests().unanswered();
            for (Summary.Checked each : summary.guarantees()) {
                for (long i = 0; i < each.checks(); i++) {
                    counts.checked(each.guarantee().text());
                }
            }
            List<Write> writes = summary.lastWrites();
            return writes.subList(0, writes.isEmpty() ? 0 : dice.between(1, writes.size()));
        }

        @Override
        public long nowMicros() {
            return world.time().nowMicros();
        }

        @Override
        public long wallMillis() {
            return world.time().nowMillis() + wallOffsetMillis;
        }

        @Override
        public void schedule(long delayMicros, Runnable task) {
            main.after(delayMicros, task);
        }

        @Override
        public ZabraClient connect(String addresses, SessionListener listener) {
            SimulatedDriver driver = new SimulatedDriver(world, name + "#" + threads.size(), HOST);
            threads.add(driver.process());
            return ClientSession.connect(
                    ZabraClient.to(addresses)
                            .sessionTimeout(timeout)
                            .connectionWait(Duration.ZERO)
                            .listener(listener),
                    driver);
        }
    }
}
