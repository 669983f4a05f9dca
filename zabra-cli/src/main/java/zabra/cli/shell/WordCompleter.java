package zabra.cli.shell;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import zabra.client.Children;
import zabra.protocol.Paths;
import zabra.protocol.Printable;

/** Completes commands, their options, and paths. */
final class WordCompleter implements Completer {
    private static final int TIMEOUT_SECONDS = 2;

    private final Shell shell;
    private final Connection connection;

    WordCompleter(Shell shell, Connection connection) {
        this.shell = shell;
        this.connection = connection;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        if (line.wordIndex() == 0) {
            shell.commands().values().forEach(command -> candidates.add(whole(command.name())));
            return;
        }
        String begun = line.word().substring(0, line.wordCursor());
        Command command = shell.commands().get(line.words().getFirst());
        if (begun.startsWith(Paths.ROOT)) {
            paths(begun, candidates);
        } else if (command != null && command.name().equals("help")) {
            shell.commands().keySet().forEach(name -> candidates.add(whole(name)));
        } else if (command != null && begun.startsWith("-")) {
            command.options()
                    .forEach(option -> candidates.add(whole("-" + option.replace(":", ""))));
        } else if (command != null && command.online() && begun.isEmpty()) {
            candidates.add(part(Paths.ROOT));
        }
    }

    /** The children of the last whole znode; a path may go on behind them. */
    private void paths(String begun, List<Candidate> candidates) {
        if (connection.isClosed()) {
            return;
        }
        String parent = Paths.parent(begun);
        try {
            Children children =
                    connection.client().children(parent).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            children.names().forEach(name -> candidates.add(part(Paths.child(parent, name))));
        } catch (ExecutionException | TimeoutException e) {
            // Nothing to offer: the command itself will say why.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Candidate whole(String text) {
        return new Candidate(text);
    }

    private static Candidate part(String text) {
        return new Candidate(text, Printable.line(text), null, null, null, null, false);
    }
}
