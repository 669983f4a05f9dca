package zabra.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import java.lang.reflect.Member;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import zabra.cli.client.ConnectionOptions;

/** Arranges the help of a command: its own options first, and then the shared options. */
final class HelpPage {
    private static final Set<String> EVERYWHERE = Set.of("--help", "--version", "--json");

    private enum Section {
        OWN,
        CONNECTION,
        GENERAL
    }

    private HelpPage() {}

    /** Also arranges the help of the command's subcommands. */
    static void arrange(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        // The short form would hide an option that the user must give.
        spec.usageMessage()
                .abbreviateSynopsis(spec.requiredArgs().stream().noneMatch(ArgSpec::isOption));
        command.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, HelpPage::options);
        command.getSubcommands().values().forEach(HelpPage::arrange);
    }

    private static String options(Help help) {
        return list(help, Section.OWN, "Options")
                + help.optionListGroupSections()
                + list(help, Section.CONNECTION, "Connection and login")
                + list(help, Section.GENERAL, "Options of all commands");
    }

    private static String list(Help help, Section section, String heading) {
        List<OptionSpec> options =
                help.commandSpec().options().stream()
                        .filter(option -> !option.hidden() && sectionOf(option) == section)
                        .filter(option ->
                                option.group() == null || option.group().heading() == null)
                        .toList();
        return options.isEmpty()
                ? ""
                : "%n%s:%n%s".formatted(heading, help.optionListExcludingGroups(options));
    }

    private static Section sectionOf(OptionSpec option) {
        if (EVERYWHERE.contains(option.longestName())) {
            return Section.GENERAL;
        }
        return option.userObject() instanceof Member member
                        && member.getDeclaringClass() == ConnectionOptions.class
                ? Section.CONNECTION
                : Section.OWN;
    }
}
