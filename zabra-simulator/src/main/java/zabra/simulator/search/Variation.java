package zabra.simulator.search;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import zabra.simulator.client.SimulatedClient.Xids;
import zabra.simulator.world.Dice;

/** Gives a script drawn delays, settings and further steps, so that the sample goes beyond it. */
final class Variation {
    private static final int STEPS_MAX = 10;
    private static final List<String> PATHS = List.of("/a", "/a", "/e", "/tree", "/tree/e");
    private static final List<String> VOTERS =
            List.of(
                    "s1,s2",
                    "s1,s3",
                    "s2,s3",
                    "s1,s2,s3",
                    "s1,s2,s4",
                    "s2,s3,s4",
                    "s1,s4",
                    "s1,s2,s3,s4");
    private static final List<Integer> WAITS = List.of(1, 5, 50, 400, 1_200, 2_500);
    private static final List<Integer> TIMEOUTS = List.of(1_000, 3_000, Step.SESSION_MILLIS);

    private Variation() {}

    static Schedule of(Script script, Dice dice) {
        Schedule usual = script.schedule();
        List<Setting> settings =
                Stream.of(Setting.values())
                        .filter(each ->
                                usual.settings().contains(each)
                                        || dice.oneIn(each == Setting.HASTE ? 2 : 6))
                        .toList();
        List<Step> steps = new ArrayList<>(usual.steps());
        for (int more = dice.between(0, STEPS_MAX); more > 0; more--) {
            steps.add(dice.between(script.setup(), steps.size() - 1), step(dice));
        }
        return new Schedule(settings, dice.between(1, 999_999), steps);
    }

    private static Step step(Dice dice) {
        String client = dice.oneIn(3) ? "c2" : "c1";
        String server = "s" + (dice.oneIn(10) ? 4 : dice.between(1, 3));
        return switch (dice.between(0, 11)) {
            case 0, 1, 2 -> new Step.Connect(client, server, dice.pick(TIMEOUTS));
            case 3 -> new Step.Wait(dice.pick(WAITS));
            case 4 ->
                    dice.oneIn(2)
                            ? new Step.Leave(client)
                            : new Step.Numbering(client, dice.pick(List.of(Xids.values())));
            default -> {
                Request request = dice.pick(List.of(Request.values()));
                String argument =
                        Stream.of(dice.pick(PATHS), dice.pick(VOTERS), "")
                                .filter(request::accepts)
                                .findFirst()
                                .orElseThrow();
                yield new Step.Send(client, request, argument, dice.oneIn(3));
            }
        };
    }
}
