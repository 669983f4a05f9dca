package zabra.server.reload;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.server.config.ServerConfig;
import zabra.server.findings.FindingKind;
import zabra.server.words.FourLetterWords;

/** Finds the entries of lists that have no effect, because they name nothing. */
final class UnknownEntries {
    private UnknownEntries() {}

    static List<String> in(ServerConfig config) {
        return Stream.concat(
                        unknown(
                                "status.accept",
                                config.monitor().accepted(),
                                id -> FindingKind.of(id).isPresent(),
                                "the id of a finding"),
                        unknown(
                                "4lw.commands.whitelist",
                                config.words().whitelist(),
                                word -> word.equals("*") || FourLetterWords.exists(word),
                                "a four-letter word"))
                .toList();
    }

    private static Stream<String> unknown(
            String key, Collection<String> entries, Predicate<String> known, String expected) {
        // A comment behind the value may have a secret, and another warning names that mistake.
        boolean hasComment = entries.stream().anyMatch(entry -> entry.contains("#"));
        List<String> unknown = entries.stream().filter(known.negate()).sorted().toList();
        return hasComment
                ? Stream.of(
                        key
                                + " has an entry with a comment, which is not "
                                + expected
                                + ", and has no effect.")
                : unknown.stream()
                        .map(entry ->
                                key
                                        + ": \""
                                        + entry
                                        + "\" is not "
                                        + expected
                                        + ", and has no effect.");
    }
}
