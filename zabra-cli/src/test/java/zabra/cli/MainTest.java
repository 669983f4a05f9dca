package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

class MainTest {
    static List<String> commands() {
        return new ArrayList<>(ZabraCommand.line().getSubcommands().keySet());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasHelpAndADescription(String command) {
        Run help = Run.of(command, "--help");
        assertThat(help.code()).isZero();
        assertThat(help.err()).isEmpty();
        assertThat(help.out()).startsWith("Usage: zabra " + command);
        CommandLine.Model.CommandSpec spec =
                ZabraCommand.line(command).getSubcommands().get(command).getCommandSpec();
        assertThat(spec.usageMessage().description()).isNotEmpty();
        assertThat(spec.options())
                .allSatisfy(option -> assertThat(option.description()).isNotEmpty());
    }

    /** Lines of the help that begin with the program's name; what follows two blanks explains. */
    @ParameterizedTest
    @MethodSource("commands")
    void theExamplesInTheHelpAreCommandLines(String command) {
        expectExamplesParse(ZabraCommand.line(command).getSubcommands().get(command));
    }

    @Test
    void theFirstExamplesAreCommandLines() {
        assertThat(examples(ZabraCommand.line())).isNotEmpty();
        expectExamplesParse(ZabraCommand.line());
    }

    private static void expectExamplesParse(CommandLine command) {
        for (String example : examples(command)) {
            String[] arguments = example.split(" ", -1);
            assertThatCode(() -> ZabraCommand.line(arguments).parseArgs(arguments))
                    .as(example)
                    .doesNotThrowAnyException();
        }
    }

    /** Without the program's name, and without what is the shell's. */
    private static List<String> examples(CommandLine command) {
        return Stream.of(command.getCommandSpec().usageMessage().footer())
                .filter(line -> line.startsWith("  zabra "))
                .map(line -> line.substring("  zabra ".length()))
                .map(line -> line.replaceFirst("(  | [<>|] ).*", ""))
                .map(line -> line.replaceAll("\\$\\([^)]*\\)", "1"))
                .toList();
    }

    @Test
    void anUnknownCommandIsAnsweredWithAGuess() {
        Run run = Run.of("sever");
        assertThat(run.code()).isEqualTo(ExitCode.INVALID);
        assertThat(run.err()).contains("'sever'").contains("Did you mean: zabra server");
    }

    @Test
    void aWrongArgumentIsAnsweredWithTheReasonAndWhereHelpIs() {
        Run run = Run.of("ensemble", "remove", "x");
        assertThat(run.code()).isEqualTo(ExitCode.INVALID);
        assertThat(run.err().lines())
                .containsExactly(
                        "'x' is not the number of a server. Expected: zabra ensemble remove N",
                        "Help: zabra ensemble --help");
    }

    @Test
    void noCommandIsAnsweredWithUsage() {
        Run run = Run.of();
        assertThat(run.code()).isEqualTo(ExitCode.INVALID);
        assertThat(run.err()).startsWith("Which command?").contains("zabra server zoo.cfg");
    }

    @Test
    void versionTellsTheBuildAndWhatItIsCompatibleWith() {
        Run run = Run.of("version");
        assertThat(run.code()).isZero();
        assertThat(run.out().lines())
                .hasSize(4)
                .satisfiesExactly(
                        line -> assertThat(line).matches("zabra \\d+\\.\\d+\\.\\d+.*"),
                        line ->
                                assertThat(line)
                                        .matches(
                                                "revision ([0-9a-f]{40,}|unknown, build) of"
                                                        + " \\d{4}-.* UTC"),
                        line ->
                                assertThat(line)
                                        .isEqualTo("compatible with Apache ZooKeeper 3.9.5"),
                        line -> assertThat(line).startsWith("on Java 2"));
        assertThat(Run.of("--version").out()).isEqualTo(run.out());
    }
}
