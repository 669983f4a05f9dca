package zabra.bench.crowd;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import zabra.bench.Channels;

/** The benchmarks with many sessions. Users type the names in lower case. */
public enum CrowdScenario {
    FANOUT("one znode is watched by all sessions, and changed"),
    WATCHES("each session watches --each znodes, which all are changed"),
    STORM("all connect at once, are cut off at once, and come back at once"),
    EXPIRY("all have --each ephemerals and expire together, while others write"),
    IDLE("all do nothing"),
    GAP("one writer per server, and the longest time without an acknowledged write");

    private final String description;

    CrowdScenario(String description) {
        this.description = description;
    }

    /** One line for a person. */
    public String description() {
        return description;
    }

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
     * @throws CrowdException where it cannot come to its end
     */
    public Measurements run(CrowdOptions options, Cue cue) {
        Channels channels = Channels.of(options.tls());

        try (Crowd crowd =
                new Crowd(
                        options.servers(), channels, System::nanoTime, options.sessionTimeout())) {
            Measurements measurements =
                    switch (this) {
                        case FANOUT -> new FanOut(crowd, options).run(cue);
                        case WATCHES -> new WatchMass(crowd, options).run(cue);
                        case STORM -> new Storm(crowd, options).run(cue);
                        case EXPIRY -> new Expiry(crowd, options).run(cue);
                        case IDLE -> idle(crowd, options, cue);
                        case GAP -> new Gap(crowd, options).run(cue);
                    };
            measurements.put("retries", crowd.retries());
            return measurements;
        }
    }

    private static Measurements idle(Crowd crowd, CrowdOptions options, Cue cue) {
        crowd.await(cue, "empty");
        crowd.join(options.sessions(), options.timeout());
        crowd.await(cue, "idle");
        Measurements measurements = new Measurements();
        measurements.put("attached", crowd.attached());
        measurements.put("lost", crowd.lost());
        return measurements;
    }
}
