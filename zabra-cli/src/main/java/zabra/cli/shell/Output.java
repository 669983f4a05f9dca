package zabra.cli.shell;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import zabra.cli.terminal.TerminalWriter;
import zabra.json.JsonFormat;
import zabra.protocol.Printable;

/**
 * What the shell says: lines for people, or one line of JSON a command for programs. Events come
 * from another thread, between whole lines.
 */
final class Output {
    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;
    private final boolean attended;
    private final boolean coloured;
    private final Map<String, Object> facts = new LinkedHashMap<>();

    /** Prints above the line that somebody is typing; null where nobody is. */
    private Consumer<String> above;

    private boolean incomplete;

    /**
     * @param attended whether somebody reads it at a terminal
     */
    Output(PrintWriter out, PrintWriter err, boolean json, boolean attended, boolean coloured) {
        this.attended = attended;
        this.out = out;
        this.err = err;
        this.json = json;
        this.coloured = coloured;
    }

    /** Whether programs read it. */
    boolean isJson() {
        return json;
    }

    /** Whether somebody reads it at a terminal. */
    boolean isAttended() {
        return attended;
    }

    /** The text in a colour, where there are any. */
    String paint(Colour colour, String text) {
        return coloured ? colour.of(text) : text;
    }

    /** Somebody types a line: events go above it. Null: nobody does. */
    synchronized void typing(Consumer<String> printer) {
        above = printer;
    }

    /** For people: what was asked for. */
    synchronized void line(String text) {
        if (!json) {
            out.println(text);
        }
    }

    /** The same for text of other clients, which must stay in one line at a terminal. */
    void oneLine(String text) {
        line(TerminalWriter.oneLine(out, text));
    }

    /** For people, on standard error: what else there is to say. */
    synchronized void note(String text) {
        if (!json) {
            err.println(text);
        }
    }

    /**
     * For programs: a part of the command's line.
     *
     * @param value a string, a number, a boolean, null, or a list or map of such
     */
    void fact(String key, Object value) {
        facts.put(key, value);
    }

    /** The command prints a result, but a part of it is missing. */
    void incomplete(String why) {
        note(why);
        incomplete = true;
    }

    boolean isIncomplete() {
        return incomplete;
    }

    /** The command is done: its line of JSON is whole. */
    synchronized void end() {
        if (json) {
            out.println(JsonFormat.COMPACT.write(facts));
        }
        facts.clear();
        incomplete = false;
    }

    /** The command was refused. */
    synchronized void refusal(String message, String code, String path) {
        if (json) {
            facts.clear();
            fact("error", code);
            if (path != null) {
                fact("path", path);
            }
            fact("message", message);
        } else if (!message.isEmpty() && coloured) {
            TerminalWriter.forCodes(err).println(Colour.RED.of(Printable.lines(message)));
        } else if (!message.isEmpty()) {
            err.println(message);
        }
    }

    /**
     * Something happened meanwhile.
     *
     * @param reason for somebody at a terminal; may be empty
     * @param parts the same for programs
     */
    synchronized void event(String text, String reason, Map<String, Object> parts) {
        String whole;
        if (json) {
            whole = JsonFormat.COMPACT.write(parts);
        } else if (attended) {
            whole = reason.isEmpty() ? text : text + "\n" + reason;
        } else {
            whole = "\nWATCHER::\n\n" + text;
        }
        if (above == null) {
            out.println(whole);
        } else {
            above.accept(paint(json ? Colour.NONE : Colour.FAINT, Printable.lines(whole)));
        }
    }
}
