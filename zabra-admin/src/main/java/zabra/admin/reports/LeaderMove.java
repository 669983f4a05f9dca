package zabra.admin.reports;

/**
 * The result of an administrator's request to move the leader.
 *
 * @param succeeded whether the server leads now; in a dry run, whether it could
 * @param text one or two sentences for the administrator
 */
public record LeaderMove(boolean succeeded, String text) implements Outcome {}
