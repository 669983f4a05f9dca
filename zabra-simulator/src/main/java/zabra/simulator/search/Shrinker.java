package zabra.simulator.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a schedule smaller and simpler, as long as it shows the same. */
final class Shrinker {
    private final Predicate<Replay.Result> shows;

    private Shrinker(Predicate<Replay.Result> shows) {
        this.shows = shows;
    }

    /** No single step can be left out of the result, even if one fault goes to another place. */
    static Schedule shrink(Schedule broken, Predicate<Replay.Result> shows) {
        Shrinker shrinker = new Shrinker(shows);
        Schedule best = broken;
        for (Optional<Schedule> better = shrinker.improve(best);
                better.isPresent();
                better = shrinker.improve(best)) {
            best = better.get();
        }
        Schedule explicit = withFirstConnects(best);
        return shrinker.breaks(explicit) ? explicit : best;
    }

    private Optional<Schedule> improve(Schedule schedule) {
        List<Schedule> smaller = smaller(schedule);
        return Stream.concat(smaller.stream(), simpler(schedule))
                .filter(this::breaks)
                .findFirst()
                .or(() ->
                        smaller.stream()
                                .flatMap(Shrinker::withOneFaultMoved)
                                .filter(this::breaks)
                                .findFirst());
    }

    private boolean breaks(Schedule schedule) {
        return shows.test(Replay.run(schedule, null));
    }

    /** A reader should see where each client begins. */
    private static Schedule withFirstConnects(Schedule schedule) {
        Set<String> known = new TreeSet<>();
        Schedule explicit = schedule;
        for (int i = 0; i < explicit.steps().size(); i++) {
            if (explicit.steps().get(i) instanceof Step.OfClient step
                    && known.add(step.client())
                    && !(step instanceof Step.Connect)) {
                explicit = explicit.with(i, Clients.byDefault(step.client()));
            }
        }
        return explicit;
    }

    private static List<Schedule> smaller(Schedule schedule) {
        List<Schedule> smaller = new ArrayList<>();
        for (int i = schedule.steps().size() - 1; i >= 0; i--) {
            smaller.add(schedule.without(i));
        }
        schedule.settings().forEach(setting -> smaller.add(schedule.without(setting)));
        if (schedule.seed() != 0) {
            smaller.add(schedule.withSeed(0));
        }
        return smaller;
    }

    private static Stream<Schedule> simpler(Schedule schedule) {
        return IntStream.range(0, schedule.steps().size())
                .boxed()
                .flatMap(i ->
                        simpler(schedule.steps().get(i)).stream()
                                .map(step -> schedule.without(i).with(i, step)));
    }

    private static Optional<Step> simpler(Step step) {
        return Optional.ofNullable(
                switch (step) {
                    case Step.Send(String client, Request request, String argument, boolean waits)
                            when !waits ->
                            new Step.Send(client, request, argument, true);
                    case Step.Strike(Fault fault, String server, Packet before, _)
                            when before != null && fault.scope() != Fault.Scope.CONNECTION ->
                            new Step.Strike(fault, server, null, 1);
                    default -> null;
                });
    }

    /** Without a step, the packet of a fault may come elsewhere. */
    private static Stream<Schedule> withOneFaultMoved(Schedule schedule) {
        return IntStream.range(0, schedule.steps().size())
                .filter(i -> schedule.steps().get(i) instanceof Step.Strike)
                .boxed()
                .flatMap(i ->
                        everywhere(
                                schedule.without(i),
                                ((Step.Strike) schedule.steps().get(i)).fault()));
    }

    private static Stream<Schedule> everywhere(Schedule schedule, Fault fault) {
        Replay replay = new Replay(schedule, 0, null);
        Replay.Result _ = replay.run();
        return replay.placements().stream()
                .filter(placement -> placement.strike().fault() == fault)
                .map(placement -> placement.in(schedule));
    }
}
