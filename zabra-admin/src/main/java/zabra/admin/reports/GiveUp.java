package zabra.admin.reports;

/**
 * The answer of one server to an administrator who gives up absent voters.
 *
 * @param succeeded whether the server has stopped waiting; in a dry run, whether it could
 * @param text continues a sentence about that server
 */
public record GiveUp(boolean succeeded, String text) implements Outcome {}
