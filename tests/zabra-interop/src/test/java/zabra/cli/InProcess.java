package zabra.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/**
 * The result of a command that has run in the test's own process, which saves the start of a JVM.
 *
 * @param output standard output and standard error, as a terminal shows them
 */
public record InProcess(int code, String output) {
    public static InProcess run(List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter both = new PrintWriter(output, true);
        int code = Main.execute(both, both, _ -> false, arguments.toArray(String[]::new));
        return new InProcess(code, output.toString());
    }
}
