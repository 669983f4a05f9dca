package zabra.tools.access;

import java.util.Comparator;
import zabra.peer.access.RuleText;
import zabra.peer.access.Words;

/** A {@code subtree} or {@code znode} line. */
record Grant(String path, boolean subtree, int permissions) {
    static final Comparator<Grant> ORDER =
            Comparator.comparing((Grant grant) -> !grant.subtree)
                    .thenComparing(Grant::path)
                    .thenComparingInt(Grant::permissions);

    String line() {
        return (subtree ? "subtree " : "znode ")
                + Words.quote(path)
                + " "
                + RuleText.words(permissions);
    }
}
