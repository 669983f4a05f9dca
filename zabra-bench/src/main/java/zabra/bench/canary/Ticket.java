package zabra.bench.canary;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An ephemeral znode with which a session of this run waits for the lock. */
record Ticket(String name, int session, long serial, long sequence) {
    private static final Pattern NAME = Pattern.compile("(\\w+)-(\\d{1,9})-(\\d{1,18})-(\\d{10})");

    /** The tickets that an answer names, the oldest first. */
    static List<Ticket> in(Answer answer, String run) {
        return answer.content().names().stream()
                .map(NAME::matcher)
                .filter(name -> name.matches() && name.group(1).equals(run))
                .map(Ticket::of)
                .sorted(Comparator.comparingLong(Ticket::sequence))
                .toList();
    }

    private static Ticket of(Matcher name) {
        return new Ticket(
                name.group(),
                Integer.parseInt(name.group(2)),
                Long.parseLong(name.group(3)),
                Long.parseLong(name.group(4)));
    }
}
