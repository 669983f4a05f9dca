package zabra.simulator.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.bench.canary.Canary;
import zabra.bench.canary.Event;
import zabra.bench.canary.History;
import zabra.bench.canary.Host;
import zabra.bench.canary.Write;
import zabra.client.ClientSession;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;
import zabra.consensus.quorum.Membership;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.World;

/**
 * One process of {@code zabra canary} with its state file. Each of its clients has its own threads,
 * which pause and end with it.
 */
public final class CanaryProcess implements Host {
    /** The name of its machine. */
    public static final String HOST = "canary";

    private static final long SAVE_MICROS = 10_000_000;

    /** What outlives the process. */
    public record Stored(List<Write> lastWrites, History history) {}

    private final World world;
    private final String name;
    private final Duration timeout;
    private final Incarnation main;
    private final List<Incarnation> threads = new ArrayList<>();
    private final Canary canary;
    private Stored stored;
    private long wallOffsetMillis;

    /**
     * @param timeout of its sessions
     * @param wallOffsetMillis how far its wall clock is ahead
     */
    public CanaryProcess(
            World world,
            Canary.Plan plan,
            Duration timeout,
            long wallOffsetMillis,
            Consumer<Event> events) {
        this.world = world;
        this.timeout = timeout;
        this.wallOffsetMillis = wallOffsetMillis;
        name = plan.run();
        main = new SimulatedDriver(world, name, HOST).process();
        threads.add(main);
        stored = new Stored(plan.remembered(), plan.past());
        canary = new Canary(plan, this, events);
        canary.start();
        main.after(SAVE_MICROS, this::saveAgainAndAgain);
    }

    private void saveAgainAndAgain() {
        save();
        main.after(SAVE_MICROS, this::saveAgainAndAgain);
    }

    public Canary canary() {
        return canary;
    }

    void pause(long micros) {
        threads.forEach(thread -> thread.pause(micros));
    }

    void setWallOffset(long millis) {
        wallOffsetMillis = millis;
    }

    /** Ends the process without a warning. */
    public Stored kill() {
        threads.forEach(Incarnation::end);
        return stored;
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

    /** Simulated servers answer no four-letter words. */
    @Override
    public void askProducts(List<String> servers, Consumer<List<String>> answers) {
        answers.accept(servers.stream().map(_ -> "").toList());
    }

    @Override
    public Optional<Set<Long>> voters(String config) {
        return Optional.of(config.isBlank() ? Set.of() : Membership.parse(config).voters());
    }

    @Override
    public void remember(Write write) {
        stored = new Stored(write.after(stored.lastWrites()), stored.history());
    }

    @Override
    public void save() {
        stored = new Stored(canary.lastWrites(), canary.historyToKeep());
    }
}
