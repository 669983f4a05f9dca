package zabra.peer.access;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import zabra.protocol.Acl;
import zabra.protocol.Id;

/**
 * The content of the znode {@link #PATH}. One write changes all of it. docs/formats.md has the
 * format.
 *
 * @param watchedSince milliseconds since 1970; 0 if the servers record nothing
 * @param confirmed the text of the rules that stay
 * @param trial rules that apply instead of the confirmed rules, until the trial ends
 * @param rehearsed rules that refuse nothing
 */
public record StoredAccess(
        long watchedSince,
        Optional<String> confirmed,
        Optional<Trial> trial,
        Optional<String> rehearsed) {
    public static final String PATH = "/zookeeper/access";

    /** Under an older leader, anybody could delete the znode if it had no child. */
    public static final String CHILD = PATH + "/keep";

    /** For servers that do not protect the znode: rules may have the hashes of passwords. */
    public static final List<Acl> ACL = List.of(new Acl(0, Id.ANYONE));

    public static final StoredAccess NONE =
            new StoredAccess(0, Optional.empty(), Optional.empty(), Optional.empty());

    private static final String HEADER = "zabra-access 1";

    /** The leader reverts these rules that long after the last change of the znode. */
    public record Trial(String rules, long timeoutMillis) {}

    /** Whether Zabra has written this text. Any other content of the znode has no effect. */
    public static boolean isOwn(String text) {
        return text.startsWith("zabra-access ");
    }

    /**
     * @throws IllegalArgumentException if this release cannot read the text
     */
    public static StoredAccess parse(String text) {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
            throw new IllegalArgumentException("it does not begin with " + HEADER);
        }
        StoredAccess stored = NONE;
        int at = 1;
        while (at < lines.size()) {
            String[] head = lines.get(at++).split(" ", 2);
            StringBuilder body = new StringBuilder();
            while (at < lines.size() && lines.get(at).startsWith("|")) {
                body.append(lines.get(at++).substring(1)).append('\n');
            }
            String number = head[head.length - 1];
            Optional<String> rules = Optional.of(body.toString());
            stored =
                    switch (head[0]) {
                        case "watch" -> stored.watching(Long.parseLong(number));
                        case "confirmed" ->
                                new StoredAccess(
                                        stored.watchedSince, rules, stored.trial, stored.rehearsed);
                        case "trial" -> stored.trying(body.toString(), Long.parseLong(number));
                        case "rehearse" -> stored.rehearsing(rules);
                        default -> throw new IllegalArgumentException("it has an unknown part");
                    };
        }
        return stored;
    }

    public String text() {
        return HEADER
                + "\n"
                + (watchedSince == 0 ? "" : "watch " + watchedSince + "\n")
                + confirmed.map(rules -> part("confirmed", rules)).orElse("")
                + trial.map(one -> part("trial " + one.timeoutMillis, one.rules)).orElse("")
                + rehearsed.map(rules -> part("rehearse", rules)).orElse("");
    }

    private static String part(String head, String rules) {
        return rules.lines()
                .map(line -> "|" + line + "\n")
                .collect(Collectors.joining("", head + "\n", ""));
    }

    /** The text of the rules in force. */
    public Optional<String> enforced() {
        return trial.map(Trial::rules).or(() -> confirmed);
    }

    public StoredAccess watching(long sinceMillis) {
        return new StoredAccess(sinceMillis, confirmed, trial, rehearsed);
    }

    public StoredAccess rehearsing(Optional<String> rules) {
        return new StoredAccess(watchedSince, confirmed, trial, rules);
    }

    public StoredAccess trying(String rules, long timeoutMillis) {
        return new StoredAccess(
                watchedSince, confirmed, Optional.of(new Trial(rules, timeoutMillis)), rehearsed);
    }

    /** The rules in force stay. A rehearsal of the same rules has no more use. */
    public StoredAccess confirming() {
        return new StoredAccess(
                watchedSince,
                enforced(),
                Optional.empty(),
                rehearsed.equals(enforced()) ? Optional.empty() : rehearsed);
    }

    public StoredAccess reverted() {
        return new StoredAccess(watchedSince, confirmed, Optional.empty(), rehearsed);
    }

    public StoredAccess withoutRules() {
        return new StoredAccess(watchedSince, Optional.empty(), Optional.empty(), rehearsed);
    }
}
