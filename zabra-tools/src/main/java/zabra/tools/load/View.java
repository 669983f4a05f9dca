package zabra.tools.load;

/** The pages of {@code zabra top}. */
public enum View {
    LOAD,
    CLIENTS,
    PATHS,
    SUBTREES,
    SLOW,
    ENDED,
    TIMELINE,
    LIMITS,
    CAPACITY
}
