package zabra.simulator.procedure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import zabra.simulator.procedure.Deployment.Client;
import zabra.simulator.procedure.Deployment.State;

/**
 * Plays one procedure under both rules side by side. Each step begins at the same moment in both
 * deployments, so the faster one waits for the other. A client acts only where both serve.
 */
public final class Comparison {
    /**
     * How long the operator waits.
     *
     * @param settleMillis for all running servers to serve, after they have answered {@code ruok}
     * @param lagMillis then for Zabra to serve where ZooKeeper's rule does
     */
    public record Patience(long settleMillis, long lagMillis) {}

    private static final long PROCESS_MILLIS = 60_000;

    /** A follower has applied a committed write after this time. */
    private static final long APPLY_MILLIS = 20;

    private static final long LOOK_MILLIS = 500;

    private final Deployment zabra;
    private final Deployment zooKeeper;
    private final List<Deployment> both;
    private final Patience patience;
    private final Referee referee;

    public Comparison(Deployment zabra, Deployment zooKeeper, Patience patience) {
        this.zabra = zabra;
        this.zooKeeper = zooKeeper;
        this.both = List.of(zabra, zooKeeper);
        this.patience = patience;
        this.referee = new Referee(zabra, zooKeeper);
    }

    /**
     * Ends at the first fault.
     *
     * @param progress gets each step before it begins
     */
    public Verdict play(Procedure procedure, Consumer<Step> progress) {
        try {
            for (Step step : procedure.steps()) {
                if (!referee.hasFault()) {
                    progress.accept(step);
                    play(step);
                    catchUp();
                }
            }
            return referee.verdict();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void play(Step step) throws IOException {
        switch (step) {
            case Step.Start(long sid, List<Long> voters) -> {
                for (Deployment each : both) {
                    if (each.state(sid) == State.DOWN) {
                        each.start(sid, voters);
                    }
                }
            }
            case Step.Stop(long sid) -> {
                referee.ending(sid);
                both.forEach(each -> each.stop(sid));
                await(each -> each.state(sid) == State.DOWN, PROCESS_MILLIS);
            }
            case Step.Kill(long sid) -> kill(sid);
            case Step.Wipe(long sid) -> {
                kill(sid);
                referee.volumeChanged(sid);
                both.forEach(each -> each.wipe(sid));
            }
            case Step.Copy(long sid, String volume) -> {
                zabra.copy(sid, volume);
                zooKeeper.copy(sid, volume);
            }
            case Step.Stage(long sid, String volume) -> {
                if (servesInBoth(sid)
                        && mayStage(zabra.writes(sid))
                        && mayStage(zooKeeper.writes(sid))) {
                    zabra.stage(sid, volume);
                    zooKeeper.stage(sid, volume);
                }
            }
            case Step.Mount(long sid, String volume) -> {
                kill(sid);
                referee.volumeChanged(sid);
                zabra.mount(sid, volume);
                zooKeeper.mount(sid, volume);
            }
            case Step.Write(long sid, String path) -> write(sid, path);
            case Step.Reconfigure(long sid, List<Long> voters) ->
                    connect(sid).forEach(client -> client.reconfigure(voters));
            case Step.Pause(long micros) -> awaitMicros(_ -> false, micros);
            case Step.AwaitImok(long sid) -> awaitImok(sid);
            case Step.Compare() -> compare();
        }
    }

    /** The referee knows a restored copy by its write, so the original must lack that write. */
    private static boolean mayStage(Set<String> writes) {
        return !writes.isEmpty() && !writes.contains(Step.Stage.WRITE);
    }

    /** The server that starts faster must not use that lead to join its ensemble. */
    private void awaitImok(long sid) {
        long end = zabra.nowMicros() + PROCESS_MILLIS * 1_000;
        zabra.runUntil(() -> zabra.state(sid) != State.STARTING, end);
        zabra.whileFrozen(
                sid, () -> zooKeeper.runUntil(() -> zooKeeper.state(sid) != State.STARTING, end));
    }

    private void kill(long sid) throws IOException {
        referee.ending(sid);
        both.forEach(each -> each.kill(sid));
    }

    private void write(long sid, String path) {
        int acknowledged = 0;
        for (Client client : connect(sid)) {
            acknowledged += client.create(path) ? 1 : 0;
        }
        if (acknowledged == both.size()) {
            referee.acknowledged(path);
        }
    }

    private boolean servesInBoth(long sid) {
        return both.stream().allMatch(each -> each.state(sid) == State.SERVING);
    }

    /** One client in each deployment, or none. */
    private List<Client> connect(long sid) {
        if (!servesInBoth(sid)) {
            return List.of();
        }
        List<Client> clients =
                both.stream().map(each -> each.connect(sid)).flatMap(Optional::stream).toList();
        catchUp();
        if (clients.size() == both.size()) {
            return clients;
        }
        clients.forEach(Client::leave);
        return List.of();
    }

    private void compare() throws IOException {
        await(each -> !has(each, State.STARTING), PROCESS_MILLIS);
        await(each -> !has(each, State.IMOK), patience.settleMillis);
        await(_ -> false, APPLY_MILLIS);
        // A server that serves only now and then sets no standard.
        Set<Long> standard = in(zooKeeper, State.SERVING);
        long end = zabra.nowMicros() + patience.lagMillis * 1_000;
        boolean late = false;
        while (!in(zabra, State.SERVING).containsAll(standard) && zabra.nowMicros() < end) {
            late = true;
            await(_ -> false, LOOK_MILLIS);
            standard.retainAll(in(zooKeeper, State.SERVING));
        }
        referee.compare(standard, late);
    }

    private static boolean has(Deployment deployment, State state) {
        for (long sid = 1; sid <= Procedure.MACHINES; sid++) {
            if (deployment.state(sid) == state) {
                return true;
            }
        }
        return false;
    }

    static Set<Long> in(Deployment deployment, State state) {
        Set<Long> sids = new TreeSet<>();
        for (long sid = 1; sid <= Procedure.MACHINES; sid++) {
            if (deployment.state(sid) == state) {
                sids.add(sid);
            }
        }
        return sids;
    }

    private void await(Predicate<Deployment> condition, long millis) {
        awaitMicros(condition, millis * 1_000);
    }

    private void awaitMicros(Predicate<Deployment> condition, long micros) {
        long end = zabra.nowMicros() + micros;
        both.forEach(each -> each.runUntil(() -> condition.test(each), end));
        catchUp();
    }

    private void catchUp() {
        long now = Math.max(zabra.nowMicros(), zooKeeper.nowMicros());
        both.forEach(each -> each.runUntil(() -> false, now));
    }
}
