package zabra.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.DataLocation;

/** The option {@code --local}. Some commands also take its value as their last argument. */
public final class LocalOption {
    /** The label of that argument. */
    public static final String LABEL = "zoo.cfg";

    /** The help of that argument. */
    public static final String HELP = "The same as --local.";

    private static final String NAME = "--local";

    @Option(
            names = NAME,
            paramLabel = "zoo.cfg|DATADIR",
            description =
                    "Act as the super user on this server. It must run on this machine, as the same"
                            + " system user.")
    private Path place;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Takes the command's last argument, which may be null. */
    public void take(String argument) {
        if (argument == null) {
            return;
        }
        if (place != null) {
            throw usage("Give only one zoo.cfg or data directory");
        }
        if (!isPlace(argument)) {
            throw usage("'" + argument + "' is no zoo.cfg and no data directory");
        }
        place = Path.of(argument);
    }

    /** Whether a file with this name may exist. */
    public static boolean isPlace(String argument) {
        return !argument.isEmpty() && !Files.notExists(Path.of(argument));
    }

    /** Whether the user gave {@code --server}. */
    boolean hasServers() {
        return spec.commandLine().getParseResult().hasMatchedOption("--server");
    }

    Optional<DataLocation> location() {
        return Optional.ofNullable(place).map(given -> new DataLocation(given, null));
    }

    /** The server, for a command that may also ask others. Empty without the option. */
    Optional<LocalTarget> target() throws IOException, InterruptedException {
        return place == null
                ? Optional.empty()
                : Optional.of(LocalTarget.of(location().orElseThrow()));
    }

    /** The server, for a command that has only one session. Empty without the option. */
    public Optional<LocalTarget> onlyTarget() throws IOException, InterruptedException {
        if (place != null && hasServers()) {
            throw usage("Give either --server or a local server");
        }
        return target();
    }

    /** Opens a session with the local server, or without the option with these servers. */
    ZabraClient connect(ConnectString servers, ClientSettings settings, Duration timeout)
            throws IOException, InterruptedException {
        Optional<LocalTarget> target = onlyTarget();
        return target.isPresent()
                ? target.get().connector().client(LocalTarget.ADDRESS, timeout).connect()
                : settings.connector().client(servers, timeout).connect();
    }

    private ParameterException usage(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    /** Lets the option's value stand in the place of an optional action. */
    public static final class InsteadOfAction implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments,
                CommandSpec command,
                ArgSpec action,
                Map<String, Object> info) {
            String word = arguments.peek();
            if (Stream.of(action.type().getEnumConstants())
                            .anyMatch(known -> known.toString().equalsIgnoreCase(word))
                    || !isPlace(word)
                    || command.findOption(NAME).getValue() != null) {
                return false;
            }
            command.findOption(NAME).setValue(Path.of(arguments.pop()));
            return true;
        }
    }
}
