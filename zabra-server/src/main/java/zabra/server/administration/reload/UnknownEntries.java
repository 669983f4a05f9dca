package zabra.server.administration.reload;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.admin.findings.FindingKind;
import zabra.admin.operations.OwnWord;
import zabra.server.config.ServerConfig;
import zabra.server.views.words.FourLetterWords;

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
                                UnknownEntries::isWord,
                                "a four-letter word"))
                .toList();
    }

    static boolean isWord(String text) {
        return text.equals("*")
                || FourLetterWords.exists(text)
                || Stream.of(OwnWord.values()).anyMatch(word -> word.text().equals(text));
    }

    private static Stream<String> unknown(
            String key, Collection<String> entries, Predicate<String> known, String expected) {
        // A comment behind the value may have a secret, and another warning names that mistake.
        boolean hasComment = entries.stream().anyMatch(entry -> entry.contains("#"));

        return hasComment
                ? Stream.of(
                        key
                                + " has an entry with a comment, which is not "
                                + expected
                                + ", and has no effect.")
                : entries.stream()
                        .filter(known.negate())
                        .sorted()
                        .map(entry ->
                                key
                                        + ": \""
                                        + entry
                                        + "\" is not "
                                        + expected
                                        + ", and has no effect.");
    }
}
