package zabra.interop.baddays;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** A brief fault that comes back, and that ZooKeeper sits out. {@link RecurringTrial} does it. */
enum RecurringFault implements Case {
    STALLING_DISKS(4000, "a new voter"),
    HICCUPS(2500, "a lock of 20 s"),
    PAUSES(3000, "a lock of 30 s"),
    SLOW_SYNCS(2000, "a new leader"),
    LOST_QUORUM(3500, "a lock of 6 s");

    private final int millis;
    private final String awaited;

    RecurringFault(int millis, String awaited) {
        this.millis = millis;
        this.awaited = awaited;
    }

    static Optional<RecurringFault> withTitle(String title) {
        return Stream.of(values()).filter(fault -> fault.title().equals(title)).findFirst();
    }

    /** How long the fault lasts each time. */
    Duration length() {
        return Duration.ofMillis(millis);
    }

    /** What the trial waits for, in the words of the table. */
    String awaited() {
        return awaited;
    }

    /** For example {@code recurring/lost-quorum}. */
    @Override
    public String title() {
        return "recurring/" + Cell.word(this);
    }

    @Override
    public Setup setup() {
        return new Setup(false, false, false, false, true);
    }

    @Override
    public Outcome run(Site site) throws Exception {
        try (RecurringTrial trial = new RecurringTrial(site, this)) {
            return trial.run();
        }
    }
}
