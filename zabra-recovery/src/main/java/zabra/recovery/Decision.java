package zabra.recovery;

/** The answer to a {@link Request}. */
public sealed interface Decision permits Plan, Refusal {}
