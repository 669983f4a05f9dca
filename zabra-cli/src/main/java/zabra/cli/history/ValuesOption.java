package zabra.cli.history;

import picocli.CommandLine.Option;

/** The option that makes diff and undo print data and ACLs. */
final class ValuesOption {
    @Option(
            names = "--values",
            description = "Show the old and the new data and ACLs, as a difference of lines.")
    private boolean values;

    boolean isGiven() {
        return values;
    }
}
