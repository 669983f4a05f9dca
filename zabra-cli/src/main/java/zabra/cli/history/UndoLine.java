package zabra.cli.history;

import java.util.LinkedHashSet;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import zabra.cli.client.ConnectionOptions;
import zabra.protocol.Zxid;
import zabra.server.data.history.ShellLine;
import zabra.tools.history.Choice;

/** Writes the user's undo command again, with another choice and without {@code --yes}. */
record UndoLine(ParseResult typed) {
    String with(Choice choice) {
        return without("--accident").add("--accident", choice).toString();
    }

    /** The command that puts back the subtree as it was before a transaction. */
    String before(long zxid) {
        return without("--accident", "--since", "--until")
                .add("--at", "before:" + Zxid.toString(zxid))
                .toString();
    }

    private ShellLine without(String... names) {
        ShellLine line = new ShellLine("undo");
        for (ArgSpec argument : new LinkedHashSet<>(typed.matchedArgs())) {
            String name = argument instanceof OptionSpec option ? option.longestName() : "";
            if (name.equals("--yes") || List.of(names).contains(name)) {
                continue;
            }
            if (name.isEmpty()) {
                line.add(argument.originalStringValues().toArray());
            } else if (name.equals("--auth")) {
                line.add(name, ConnectionOptions.HIDDEN_LOGIN);
            } else if (argument.arity().max() == 0) {
                line.add(name);
            } else {
                argument.originalStringValues().forEach(value -> line.add(name, value));
            }
        }
        return line;
    }
}
