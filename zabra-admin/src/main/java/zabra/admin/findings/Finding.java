package zabra.admin.findings;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One result of {@code zabra check} or {@code zabra status}.
 *
 * @param id the same in every version, for programs: lower-case words joined by dashes
 * @param about the file, directory or server; empty for the whole ensemble
 * @param servers the ids of the servers that have the problem, or whose stop it concerns
 * @param text one sentence in plain words
 * @param remedy what to do; empty where there is nothing to do, or the text says it
 */
public record Finding(
        Severity severity,
        String id,
        String about,
        List<Long> servers,
        String text,
        String remedy) {
    /** How bad a finding is, from the best to the worst. */
    public enum Severity {
        OK("ok", "fine", 0),
        /** The answer could not be found out. */
        UNKNOWN("unknown", "unknown", 3),
        /** The operator should know this, or act soon. */
        WARNING("warning", "know", 1),
        /** Requests fail now, or a migration would fail. */
        BLOCKER("critical", "in-the-way", 2);

        private final String word;
        private final String wordOfCheck;
        private final int exitCode;

        Severity(String word, String wordOfCheck, int exitCode) {
            this.word = word;
            this.wordOfCheck = wordOfCheck;
            this.exitCode = exitCode;
        }

        /** Its name in the JSON of the check. */
        public String wordOfCheck() {
            return wordOfCheck;
        }

        /** As the terminal shows it in the status. */
        public String label() {
            return this == BLOCKER ? word.toUpperCase(Locale.ROOT) : word;
        }

        /** As the terminal shows it in the check. */
        public String labelOfCheck() {
            return switch (this) {
                case OK, WARNING -> word;
                case UNKNOWN -> "UNKNOWN";
                case BLOCKER -> "BLOCKING";
            };
        }

        /** That of the status. Nagios plugins have these codes, so most monitors know them. */
        public int exitCode() {
            return exitCode;
        }

        /** Its name in the status. */
        public String word() {
            return word;
        }

        /** A word of a later release counts as unknown. */
        public static Severity of(String word) {
            return Stream.of(values())
                    .filter(each -> each.word.equals(word))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    public boolean is(FindingKind kind) {
        return id.equals(kind.id());
    }

    /** A critical finding of a later release leaves a stop unknown. */
    public StopRule stop() {
        if (severity == Severity.OK) {
            return StopRule.NONE;
        }
        if (severity == Severity.BLOCKER && is(FindingKind.CAPACITY_CERTIFICATE)) {
            // A restart disconnects the clients, and they would then refuse the expired
            // certificate.
            return StopRule.DOUBTS;
        }
        return FindingKind.of(id)
                .map(FindingKind::stop)
                .orElse(severity == Severity.BLOCKER ? StopRule.UNKNOWN : StopRule.NONE);
    }

    /** The text and the advice. */
    public String sentences() {
        return (text + " " + remedy).strip();
    }

    public Finding about(String subject) {
        return new Finding(severity, id, subject, servers, text, remedy);
    }

    public Finding of(List<Long> sids) {
        return new Finding(severity, id, about, sids, text, remedy);
    }

    public Finding as(Severity other) {
        return new Finding(other, id, about, servers, text, remedy);
    }

    public Finding saying(String otherText, String otherRemedy) {
        return new Finding(severity, id, about, servers, otherText, otherRemedy);
    }
}
