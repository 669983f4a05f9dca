package zabra.peer.access;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tree.acl.IdentityMistakes;

/** Names the lines of valid rules that cannot mean what their author meant. */
public final class RuleWarnings {

    /** Looks at the tree. */
    public interface Tree {
        boolean exists(String path) throws IOException, InterruptedException;
    }

    private final Rules rules;
    private final Optional<Tree> tree;

    private RuleWarnings(Rules rules, Optional<Tree> tree) {
        this.rules = rules;
        this.tree = tree;
    }

    /**
     * Returns at most one warning for each line. Each begins with the number of its line.
     *
     * @param rules a text that {@link RuleText#parse} accepts
     * @param tree empty if no server is at hand
     */
    public static List<String> of(String rules, Optional<Tree> tree)
            throws IOException, InterruptedException {
        RuleWarnings check = new RuleWarnings(RuleText.parse(rules), tree);
        List<String> warnings = new ArrayList<>();
        List<String> lines = rules.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String place = "line " + (i + 1) + ": ";
            check.ofLine(Words.split(lines.get(i)))
                    .ifPresent(text -> warnings.add(place + Printable.line(text)));
        }
        return warnings;
    }

    /** The warning for an identity that {@link RuleText#client} accepts. */
    public static Optional<String> ofClient(String client) {
        String[] parts = client.split(":", 2);
        return IdentityMistakes.find(
                new Id(parts[0], parts[1]),
                IdentityMistakes.ANY_HASH_BYTES,
                name -> Words.quote(parts[0] + ":" + name));
    }

    private Optional<String> ofLine(List<String> words) throws IOException, InterruptedException {
        return switch (words.isEmpty() ? "" : words.getFirst()) {
            case "protect" -> ofProtected(words.get(1));
            case "client" -> ofClient(words.get(1));
            case "subtree" -> ofGrant(words.get(1), true);
            case "znode" -> ofGrant(words.get(1), false);
            default -> Optional.empty();
        };
    }

    private Optional<String> ofProtected(String path) throws IOException, InterruptedException {
        if (path.equals(Paths.ROOT) || isInTree(path)) {
            return Optional.empty();
        }
        return TypedPath.mistake(path)
                .or(() ->
                        tree.map(_ ->
                                Words.quote(path)
                                        + " does not exist, so this line protects no znode now."
                                        + " Check the spelling, also upper and lower case"));
    }

    private Optional<String> ofGrant(String path, boolean subtree)
            throws IOException, InterruptedException {
        Optional<String> spelling = TypedPath.mistake(path);
        if (spelling.isPresent() && !isInTree(path)) {
            return spelling;
        }
        return rules.protects(path) || (subtree && rules.protectsBelow(path))
                ? Optional.empty()
                : Optional.of(
                        "no protect line covers "
                                + Words.quote(path)
                                + ", so the rules let every client use it. Add: protect "
                                + Words.quote(path));
    }

    private boolean isInTree(String path) throws IOException, InterruptedException {
        return tree.isPresent() && tree.get().exists(path);
    }
}
