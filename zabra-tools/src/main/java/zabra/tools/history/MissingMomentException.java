package zabra.tools.history;

/** A source cannot give the tree of a moment. */
public final class MissingMomentException extends MissingLogException {
    private final String problem;

    /**
     * @param advice continues the problem, and names other moments or sources
     */
    MissingMomentException(String problem, String advice) {
        super(problem + advice);
        this.problem = problem;
    }

    /** The message without the advice. */
    public String problem() {
        return problem;
    }
}
