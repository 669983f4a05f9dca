package zabra.tools.history;

import java.util.List;

/** The result of {@link Accidents#decide}. */
public sealed interface Verdict {
    /**
     * It is clear what to take back.
     *
     * @param choice leads to the same result
     * @param wider adds the newest unusual runs that stay and that the files cover; else null
     */
    record Sure(Account account, Mistake mistake, Choice choice, Offer wider) implements Verdict {}

    /**
     * The user must choose.
     *
     * @param account takes all candidates
     * @param offers the narrow ones come first
     */
    record Unsure(Reason reason, Account account, List<Offer> offers) implements Verdict {}

    /** No delete looks like an accident. */
    record NoAccident(Account account) implements Verdict {}

    /** The choice names no run and no session that has deleted. */
    record UnknownId(long id) implements Verdict {}

    /** The log lacks the time directly before a run, so the run may have begun earlier. */
    record CutOff(ChangeRun run) implements Verdict {}

    /** Why the user must choose. */
    enum Reason {
        SEVERAL_ACCIDENTS,
        ATTEMPTS_OR_CONSUMERS,
        TOO_MANY_RUNS
    }

    /**
     * A choice, and the runs that it takes back.
     *
     * @param hasDoubtful whether some of the runs may be a consumer's work
     */
    record Offer(Choice choice, List<ChangeRun> runs, boolean hasDoubtful) {}
}
