package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonReader;

/** Walks all commands: they share their options, their grammar and the shape of a failure. */
final class CommandLineTest {
    private static final String CONNECTION =
            "--server --tls --client-configuration --auth --auth-file --local";

    /** The commands that connect, and the shared options that could have no effect on them. */
    private static final Map<String, String> LEFT_OUT = new LinkedHashMap<>();

    static {
        for (String name :
                "create get set delete ls watch lock shell export import undo ensemble top who session limit access reload"
                        .split(" ", -1)) {
            LEFT_OUT.put(name, "");
        }
        LEFT_OUT.put("ask", "--auth --auth-file");
        LEFT_OUT.put("backup", "--auth --auth-file --local");
        LEFT_OUT.put("check", "");
        LEFT_OUT.put("status", "");
        LEFT_OUT.put("canary", "--local");
        LEFT_OUT.put("bench", "--local");
        LEFT_OUT.put("bench crowd", "--local");
    }

    private static final Map<String, CommandSpec> COMMANDS = new LinkedHashMap<>();

    static {
        collect(ZabraCommand.line());
    }

    private static void collect(CommandLine line) {
        COMMANDS.put(
                line.getCommandSpec().qualifiedName().replaceFirst("zabra ?", ""),
                line.getCommandSpec());
        line.getSubcommands().values().forEach(CommandLineTest::collect);
    }

    static List<String> commands() {
        return COMMANDS.keySet().stream().filter(name -> !name.isEmpty()).toList();
    }

    private static String[] words(String line) {
        return line.strip().split(" +", -1);
    }

    /** Each line is a command and its options. An option that takes a value ends with "=". */
    @Test
    void everyReleasedCommandAndOptionIsStillThere() throws Exception {
        List<String> released =
                Files.readAllLines(
                        Path.of(getClass().getResource("releases/81032c2/options.txt").toURI()));
        assertThat(released).hasSize(45);
        for (String line : released) {
            String name = line.substring("zabra".length(), line.indexOf(':')).strip();
            assertThat(COMMANDS).containsKey(name);
            assertThat(
                            COMMANDS.get(name).options().stream()
                                    .flatMap(option ->
                                            Stream.of(option.names())
                                                    .map(each ->
                                                            each
                                                                    + (option.arity().max() > 0
                                                                            ? "="
                                                                            : ""))))
                    .as(name)
                    .contains(words(line.substring(line.indexOf(':') + 1)));
        }
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theOptionsForConnectionsComeFromOneClass(String name) {
        CommandSpec command = COMMANDS.get(name);
        List<String> leftOut = List.of(words(LEFT_OUT.getOrDefault(name, CONNECTION)));
        for (String option : words(CONNECTION)) {
            if (leftOut.contains(option)) {
                assertThat(command.findOption(option)).as(option).isNull();
            } else {
                assertThat(
                                ((java.lang.reflect.Member) command.findOption(option).userObject())
                                        .getDeclaringClass())
                        .isEqualTo(ConnectionOptions.class);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("commands")
    void wrongUsageIsReportedAsJson(String name) throws IOException {
        // The parser stops at the value, before it has seen --json.
        Run plain = Run.of(words(name + " --help=x"));
        Run run = Run.of(words(name + " --help=x --json"));
        assertThat(run.code()).isEqualTo(plain.code()).isEqualTo(2);
        assertThat(plain.out()).isEmpty();
        assertThat(run.err()).startsWith(plain.err());
        boolean printsData = Set.of("backup", "export", "lock", "server").contains(name);
        assertThat(run.out().isEmpty()).isEqualTo(printsData);
        String json = printsData ? run.err().substring(plain.err().length()) : run.out();
        assertThat(JsonReader.read(json))
                .isEqualTo(
                        Map.of(
                                "error",
                                "INVALID",
                                "message",
                                plain.err().lines().findFirst().orElseThrow()));
        assertThat(COMMANDS.get(name).findOption("--json")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sever --json", "get --json /\ufffd"})
    void soIsWhatReachesNoCommand(String line) {
        assertThat(Run.of(words(line)).out()).startsWith("{\"error\":\"INVALID\",\"message\":");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--auth digest:ops:hunter2 --json get /a",
                "--auth=token:hunter2 --json get /a",
                "--auth token:hunter2 --json get /a",
                "get --json --auht=digest:ops:hunter2 /a",
                "get --json /a digest:ops:hunter2",
                "top --json digest:ops:hunter2"
            })
    void wrongUsageDoesNotRepeatASecret(String line) {
        Run run = Run.of(words(line));
        assertThat(run.code()).isEqualTo(2);
        assertThat(List.of(run.out(), run.err()))
                .allSatisfy(text -> assertThat(text).contains(":***").doesNotContain("hunter2"));
    }

    @Test
    void anOptionBeforeTheCommandIsSentBehindIt() {
        Run run = Run.of(words("-s zk1:2181 get /a"));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err().lines().skip(1))
                .containsExactly("Put the options after the command. Help: zabra get --help");
    }

    @Test
    void aBadAuthFileIsNamed(@TempDir Path directory) throws IOException {
        Path typo = Files.writeString(directory.resolve("typo"), "digest:a:b\n\nhunter2\n");
        Path binary = Files.write(directory.resolve("binary"), new byte[] {-1, -1});
        Map.of(typo, ": line 3 is not SCHEME:SECRET", binary, ": not UTF-8 text", directory, ": ")
                .forEach((file, reason) ->
                        assertThat(Run.of("get", "--auth-file", file.toString(), "/a").err())
                                .startsWith("zabra: " + file + reason)
                                .doesNotContain("hunter2"));
    }

    @Test
    void aBugHasAStackTraceAndJson() {
        Subcommand broken =
                new Subcommand() {
                    @Override
                    protected int run() {
                        throw new IllegalStateException("oops");
                    }
                };
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        assertThat(
                        new CommandLine(broken)
                                .setOut(new PrintWriter(out))
                                .setErr(new PrintWriter(err))
                                .execute("--json"))
                .isOne();
        assertThat(out)
                .hasToString(
                        "{\"error\":\"INTERNAL\",\"message\":\"java.lang.IllegalStateException:"
                                + " oops\"}\n");
        assertThat(err.toString()).contains("oops\n\tat zabra.cli.");
    }

    @ParameterizedTest
    @CsvSource({
        "ensemble, --timeout, PT5S",
        "check, --wait, PT5S",
        "shell, --timeout, PT0.005S",
        "simulate, --millis, PT0.005S",
        "bench, --duration, PT5S",
        "bench, --warmup, PT5S",
        "bench, --session-timeout, PT5S",
        "bench crowd idle, --session-timeout, PT5S",
        "bench crowd idle, --patience, PT5S"
    })
    void aDurationTakesUnitsAndABareNumberKeepsItsMeaning(
            String command, String option, Duration five) {
        assertThat(value(command, option, "5")).isEqualTo(five);
        assertThat(value(command, option, "1m500ms")).isEqualTo(Duration.ofMillis(60_500));
        assertThatThrownBy(() -> value(command, option, "5x"))
                .hasMessageContainingAll(option, "'5x' is not a duration");
    }

    private static Object value(String command, String option, String text) {
        String[] words = words(command + " " + option + " " + text);
        return ZabraCommand.line(words)
                .parseArgs(words)
                .asCommandLineList()
                .getLast()
                .getCommandSpec()
                .findOption(option)
                .getValue();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theHelpHasOneGrammar(String name) {
        CommandSpec command = COMMANDS.get(name);
        assertThat(command.usageMessage().description()[0]).matches("[A-Z][a-z]+s\\b[^%]{0,62}\\.");
        for (ArgSpec argument : command.args()) {
            assertThat(String.join(" ", argument.description())).matches("[A-Z].*\\.");
            assertThat(argument.paramLabel()).doesNotContain("SECONDS", "MILLIS");
        }
    }

    @Test
    void theHelpListsEachCommandOnceBelowATask() {
        String help = Run.of("--help").out();
        assertThat(help).contains("\nBack up and recover:\n  backup ");
        for (String name : COMMANDS.get("").subcommands().keySet()) {
            if (!name.equals("idle")) {
                assertThat(help).containsOnlyOnce("\n  " + name + " ");
            }
        }
        assertThat(help).doesNotContain("idle");
        assertThat(Run.of("bench", "--help").out())
                .contains("Commands:", "crowd")
                .doesNotContain("Back up");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theHelpListsEveryOptionAndTheCommandsOwnFirst(String name) {
        String help = Run.of(words(name + " --help")).out();
        int own = 0;
        int shared = help.length();
        for (OptionSpec option : COMMANDS.get(name).options()) {
            String longest = option.longestName();
            Matcher line =
                    Pattern.compile("(?m)^ {2,6}(-[\\w-]+, )*" + longest + "(?![\\w-])")
                            .matcher(help);
            assertThat(line.find()).as(longest).isNotEqualTo(option.hidden());
            if (List.of(words(CONNECTION + " --help --version --json")).contains(longest)) {
                shared = Math.min(shared, line.start());
            } else if (!option.hidden()) {
                own = Math.max(own, line.start());
            }
        }
        assertThat(own).isLessThan(shared);
    }

    @Test
    void limitSetHasItsOwnHelp() {
        assertThat(Run.of(words("limit set --help")).out())
                .startsWith("Usage: zabra limit set [OPTIONS] NAME [zoo.cfg]\nSets a limit")
                .containsSubsequence("--path=", "--requests=", "--report-only ", "--server=")
                .doesNotContain("ACTION", "remove");
        assertThat(Run.of(words("limit --help")).out()).contains("ACTION", "limit set --help");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "start|is not a command. To start a server, use: zabra server zoo.cfg",
                "set /a two words|is one argument too many. Put quotes around a value",
                "get /a zk1:2181|is one argument too many. Write --server before the address",
                "set /a b conf/zoo.cfg|is one argument too many. Write --local before the path",
                "get /a -s http://zk1:2181|is a URL; expected HOST:PORT",
                "limit set|Give the limit a name, as in: zabra limit set batch"
            })
    void wrongArgumentsAreAnsweredWithTheCure(String line, String cure) {
        Run run = Run.of(words(line));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(cure);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup zoo.cfg --to",
                "backups",
                "verify",
                "log",
                "restore zoo.cfg --plan --from",
                "undo /a zoo.cfg --from",
                "export /a --from"
            })
    void anUnsetVariableDoesNotNameTheWorkingDirectory(String line) {
        Run run = Run.of((line + " ").split(" ", -1));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("the name is empty");
    }
}
