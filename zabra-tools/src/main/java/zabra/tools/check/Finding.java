package zabra.tools.check;

/**
 * One result of a check.
 *
 * @param severity whether it blocks the migration
 * @param id the same in every version, for programs: lower-case words joined by dashes
 * @param about the file, directory or server
 * @param text one sentence in plain words
 * @param remedy what to do; empty where there is nothing to do, or the text says it
 */
record Finding(Severity severity, String id, String about, String text, String remedy) {
    /** How a finding affects the migration. */
    enum Severity {
        OK("fine", "ok"),
        /** The migration works, but the operator should know this first. */
        WARNING("know", "warning"),
        /** The check could not find out whether the migration works. */
        UNKNOWN("unknown", "UNKNOWN"),
        /** The migration would fail, or lose something. */
        BLOCKER("in-the-way", "BLOCKING");

        private final String id;
        private final String label;

        Severity(String id, String label) {
            this.id = id;
            this.label = label;
        }

        /** The name in JSON. */
        String id() {
            return id;
        }

        /** The name in text output. */
        String label() {
            return label;
        }
    }
}
