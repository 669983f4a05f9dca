package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;
import static zabra.conventions.ReferencePage.prose;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import zabra.conventions.ReferencePage;

/** Takes the arguments and exit codes from the commands' help, and the JSON from real runs. */
@Timeout(300)
@Tag("slow")
final class CommandsReferenceTest {
    private static final Pattern DEFAULT_LABEL = Pattern.compile("<(\\w+)>");
    private static final Set<String> EVERYWHERE = Set.of("--help", "--version", "--json");

    /** An option that so many commands have in common is explained only once. */
    private static final int SHARED_FROM = 4;

    private static JsonSamples samples;

    @BeforeAll
    @Timeout(300)
    static void runTheCommands(@TempDir Path home) throws Exception {
        samples = new JsonSamples(home);
    }

    /**
     * For a new release, add the new lines of {@link JsonSamples#main} to the file. Leave out a
     * field that depends on timing, such as the items of a list that may be empty.
     */
    @Test
    void eachReleasedFieldKeepsItsNameAndType() throws Exception {
        List<String> released =
                Files.readAllLines(Path.of(getClass().getResource("released-json.txt").toURI()));
        assertThat(JsonFields.lost(released, samples.fields())).isEmpty();
    }

    @Test
    void listsEachCommand() throws Exception {
        Map<String, String> json = samples.names();
        List<CommandSpec> commands = below(ZabraCommand.line()).toList();
        Map<String, Long> shared =
                commands.stream()
                        .flatMap(CommandsReferenceTest::options)
                        .collect(
                                Collectors.groupingBy(
                                        CommandsReferenceTest::item,
                                        TreeMap::new,
                                        Collectors.counting()));
        shared.values().removeIf(count -> count < SHARED_FROM);

        StringBuilder text = new StringBuilder("## Shared options\n\n");
        shared.keySet().forEach(text::append);
        for (CommandSpec command : commands) {
            String name = command.qualifiedName().substring("zabra ".length());
            assertThat(json).as("add a line to JsonSamples").containsKey(name);
            text.append("\n## " + name + "\n\n" + describe(command, shared.keySet()));
            text.append("* JSON: " + json.get(name) + "\n");
            command.usageMessage()
                    .exitCodeList()
                    .forEach((code, meaning) ->
                            text.append("* Exit " + code + ": " + prose(meaning) + "\n"));
        }

        new ReferencePage("commands.md").expectSection("commands", text.toString());
    }

    private static Stream<CommandSpec> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command ->
                        Stream.concat(Stream.of(command.getCommandSpec()), below(command)));
    }

    private static String describe(CommandSpec command, Set<String> shared) {
        StringBuilder text =
                new StringBuilder(prose(command.usageMessage().description()[0]) + "\n\n");
        command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .forEach(argument -> text.append(item(argument)));
        List<String> sharedNames = new ArrayList<>();
        for (OptionSpec option : options(command).toList()) {
            if (shared.contains(item(option))) {
                sharedNames.add(option.longestName());
            } else {
                text.append(item(option));
            }
        }
        return text
                + (sharedNames.isEmpty()
                        ? ""
                        : "* [Shared](#shared-options): " + code(sharedNames) + "\n");
    }

    /** Sorts them, because the order of options that are methods differs between runs. */
    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !EVERYWHERE.contains(option.longestName()))
                .sorted(Comparator.comparing(OptionSpec::longestName));
    }

    private static String item(ArgSpec argument) {
        String name =
                DEFAULT_LABEL
                        .matcher(argument.paramLabel())
                        .replaceAll(label -> label.group(1).toUpperCase(Locale.ROOT));
        if (argument instanceof OptionSpec option) {
            name =
                    String.join(", ", option.names())
                            + (option.arity().max() == 0 ? "" : "=" + name);
        }
        String description =
                prose(String.join(" ", argument.description()))
                        .replaceFirst(
                                "10m \\(ago\\).*, or end",
                                "a [moment](recovery.md#moments-and-sources) or `end`");
        return "* `" + name + "`: " + description + "\n";
    }
}
