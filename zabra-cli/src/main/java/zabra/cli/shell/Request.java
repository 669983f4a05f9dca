package zabra.cli.shell;

import zabra.client.ZabraClient;
import zabra.protocol.Stat;

/** A command with its words, and what it works with. */
record Request(Command command, Arguments arguments, Connection connection, Output output) {

    ZabraClient client() {
        return connection.client();
    }

    boolean has(String option) {
        return arguments.has(option);
    }

    /**
     * A path among the words, checked.
     *
     * @throws ShellException with the command's usage where there is no such word
     */
    String path(int index) throws ShellException {
        return PathRule.check(word(index));
    }

    /** A word that must be there. */
    String word(int index) throws ShellException {
        if (arguments.count() <= index) {
            throw command.usageException();
        }
        return arguments.word(index);
    }

    /** Prints the stat if the command has the option {@code -s}. */
    void printStatIfAsked(Stat stat) {
        if (has("s")) {
            StatText.print(stat, output);
        }
    }
}
