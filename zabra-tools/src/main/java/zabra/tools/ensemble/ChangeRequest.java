package zabra.tools.ensemble;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Member;

/**
 * A change of the members, as the user typed it.
 *
 * @param action what is to be done
 * @param server the number of the member that leaves, changes or is to lead; -1 if a server is only
 *     added
 * @param newcomer the server that is added
 * @param roleGiven whether the new server's line names a role
 */
public record ChangeRequest(
        Action action, long server, Optional<Member> newcomer, boolean roleGiven) {
    private static final String LINE = "server.";
    private static final Pattern ROLE =
            Pattern.compile(":(?:participant|observer)(?:[|;]|$)", Pattern.CASE_INSENSITIVE);

    /** What can be done to one server. */
    public enum Action {
        ADD("N='HOST:QUORUMPORT:ELECTIONPORT;CLIENTPORT'"),
        REMOVE("N"),
        REPLACE("N M='HOST:QUORUMPORT:ELECTIONPORT;CLIENTPORT'"),
        PROMOTE("N"),
        DEMOTE("N"),
        LEAD("N"),
        GIVE_UP("N [N…]");

        private final String arguments;

        Action(String arguments) {
            this.arguments = arguments;
        }

        /** The syntax of the command. */
        String usage() {
            return "zabra ensemble " + this + " " + arguments;
        }

        /** As the user types it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private int count() {
            return this == REPLACE ? 2 : 1;
        }
    }

    /**
     * Reads the words after the action.
     *
     * @throws IllegalArgumentException says what is wrong
     */
    public static ChangeRequest parse(Action action, List<String> words) {
        if (words.size() != action.count()) {
            throw new IllegalArgumentException("Expected: " + action.usage());
        }
        long server = action == Action.ADD ? -1 : number(words.getFirst(), action);
        if (action != Action.ADD && action != Action.REPLACE) {
            return new ChangeRequest(action, server, Optional.empty(), false);
        }
        String text = words.getLast();
        Member newcomer = newcomer(text, action);
        if (newcomer.sid() == server) {
            throw new IllegalArgumentException(
                    "The new server needs a number of its own, not "
                            + server
                            + ". A machine that takes the number and the name of the old one needs"
                            + " no change of the members: start it with an empty data directory.");
        }
        return new ChangeRequest(action, server, Optional.of(newcomer), ROLE.matcher(text).find());
    }

    /**
     * Reads the words after an action that takes the numbers of one or more servers.
     *
     * @throws IllegalArgumentException says what is wrong
     */
    public static List<Long> numbers(Action action, List<String> words) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("Expected: " + action.usage());
        }
        return words.stream().map(word -> number(word, action)).distinct().sorted().toList();
    }

    private static Member newcomer(String text, Action action) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no N=HOST:…. Expected: " + action.usage());
        }
        long sid = number(text.substring(0, equals), action);
        Member newcomer;
        try {
            newcomer = Member.parse(sid, text.substring(equals + 1).strip());
        } catch (InvalidMembershipException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (!newcomer.hasClientAddress()) {
            throw new IllegalArgumentException(
                    "'"
                            + text
                            + "' has no client port. Put quotes around it, because a shell ends the"
                            + " command at a semicolon: '"
                            + text
                            + ";2181'");
        }
        return newcomer;
    }

    private static long number(String text, Action action) {
        String digits = text.strip();
        if (digits.startsWith(LINE)) {
            digits = digits.substring(LINE.length());
        }
        if (!digits.matches("\\d{1,18}")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not the number of a server. Expected: " + action.usage());
        }
        return Long.parseLong(digits);
    }
}
