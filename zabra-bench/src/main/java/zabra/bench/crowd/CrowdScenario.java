package zabra.bench.crowd;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The benchmarks with many sessions. The command's help describes each one. */
public enum CrowdScenario {
    FANOUT,
    WATCHES,
    STORM,
    EXPIRY,
    IDLE,
    GAP,
    HOLD;

    /** The scenario with this name, ignoring case. */
    public static Optional<CrowdScenario> of(String word) {
        return Arrays.stream(values()).filter(o -> o.word().equalsIgnoreCase(word)).findFirst();
    }

    /** As a person types it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Runs the scenario on the calling thread.
     *
     * @throws BenchException where it cannot come to its end
     */
    public Measurements run(CrowdOptions options, Cue cue) {

        try (Crowd crowd = new Crowd(options.target(), System::nanoTime)) {
            Measurements measurements =
                    switch (this) {
                        case FANOUT -> new FanOut(crowd, options).run(cue);
                        case WATCHES -> new WatchMass(crowd, options).run(cue);
                        case STORM -> new Storm(crowd, options).run(cue);
                        case EXPIRY -> new Expiry(crowd, options).run(cue);
                        case IDLE -> idle(crowd, options, cue);
                        case GAP -> new Gap(crowd, options).run(cue);
                        case HOLD -> new HeldWatches(crowd, options).run(cue);
                    };
            measurements.put("retries", crowd.retries());
            return measurements;
        }
    }

    private static Measurements idle(Crowd crowd, CrowdOptions options, Cue cue) {
        crowd.await(cue, "empty");
        crowd.join(options.sessions(), options.timeout());
        return stayIdle(crowd, cue);
    }

    static Measurements stayIdle(Crowd crowd, Cue cue) {
        crowd.await(cue, "idle");
        Measurements measurements = new Measurements();
        measurements.put("attached", crowd.attached());
        measurements.put("lost", crowd.lost());
        measurements.put("expired", crowd.refused());
        measurements.put("errors", crowd.errors());
        return measurements;
    }
}
