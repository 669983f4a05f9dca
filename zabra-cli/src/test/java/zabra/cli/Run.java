package zabra.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/** What a command line came to, in this process. */
record Run(int code, String out, String err) {
    static Run of(String... args) {
        return of(false, args);
    }

    static Run of(boolean terminal, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code =
                Main.execute(
                        new PrintWriter(out, true), new PrintWriter(err, true), terminal, args);
        return new Run(code, out.toString(), err.toString());
    }
}
