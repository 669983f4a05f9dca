package zabra.cli.client;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import zabra.cli.terminal.TextEncoding;
import zabra.client.ConnectString;
import zabra.json.EditedLines;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Credential;
import zabra.tools.data.DataLocation;

/**
 * The options of every command that connects: to which servers, how, and as whom. A command leaves
 * out those that could have no effect on it. {@link Connections} connects with them.
 */
public final class ConnectionOptions {
    /** The label of the optional last argument, which means the same as {@code --local}. */
    public static final String LOCAL_ARGUMENT = "zoo.cfg";

    /** Stands for the value of {@code --auth} in a command that is printed. */
    public static final String HIDDEN_LOGIN = "SCHEME:SECRET";

    static final String SERVERS_VARIABLE = "ZABRA_SERVER";
    private static final String SERVERS_DEFAULT = "localhost:2181";

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT",
            description =
                    "The server, or several with commas ("
                            + SERVERS_VARIABLE
                            + ", or else "
                            + SERVERS_DEFAULT
                            + ").")
    private String servers;

    @Option(
            names = "--tls",
            paramLabel = "DIRECTORY",
            defaultValue = "${env:ZABRA_TLS}",
            description =
                    "Use TLS, with tls.crt, tls.key and ca.crt of this directory (ZABRA_TLS).")
    private Path tls;

    @Option(
            names = "--client-configuration",
            paramLabel = "FILE",
            description = "A file with properties of ZooKeeper's Java client, for TLS and logins.")
    private Path properties;

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:SECRET",
            description =
                    "Log in, for example with digest:super:PASSWORD. bin/zabra takes the password"
                            + " out of the list of processes, but other users can see it there"
                            + " during the start.")
    private List<String> auth = new ArrayList<>();

    @Option(
            names = "--auth-file",
            paramLabel = "FILE",
            description = "The same as --auth, from a file with one SCHEME:SECRET on each line.")
    private Path authFile;

    private final List<String> leftOut;
    private CommandSpec command;
    private Path local;
    private String localArgument;

    /** Null until the files are read. They are read once, because each may be a pipe. */
    private ClientSettings settings;

    private List<Credential> credentials;

    /** With all options. */
    public ConnectionOptions() {
        this(List.of());
    }

    private ConnectionOptions(List<String> leftOut) {
        this.leftOut = leftOut;
    }

    /** Without these options, or without {@link #LOCAL_ARGUMENT}. */
    public static ConnectionOptions without(String... names) {
        return new ConnectionOptions(List.of(names));
    }

    @Spec(Spec.Target.MIXEE)
    void addedTo(CommandSpec spec) {
        command = spec;
        for (String name : leftOut) {
            spec.remove(
                    name.equals(LOCAL_ARGUMENT)
                            ? spec.positionalParameters().stream()
                                    .filter(argument -> argument.paramLabel().equals(name))
                                    .findFirst()
                                    .orElseThrow()
                            : spec.findOption(name));
        }
    }

    @Option(
            names = "--local",
            paramLabel = "zoo.cfg|DATADIR",
            description =
                    "Act as the super user on this server. It must run on this machine, as the same"
                            + " system user.")
    void local(Path place) {
        if (local != null) {
            throw usage("Give only one zoo.cfg or data directory");
        }
        local = place;
    }

    /** Takes the command's last argument. */
    @Parameters(
            index = "+",
            arity = "0..1",
            paramLabel = LOCAL_ARGUMENT,
            description = "The same as --local.")
    public void takeLocal(String argument) {
        local(Path.of(argument));
        localArgument = argument;
    }

    /** The same, but a word that names no file is one argument too many. */
    void takeLocalOrRefuse(String argument) {
        if (!isPlace(argument) && !argument.endsWith(".cfg")) {
            throw new UnmatchedArgumentException(command.commandLine(), List.of(argument));
        }
        takeLocal(argument);
    }

    /** Takes the value of a command's other name for {@code --server}. */
    public void takeServers(String text) {
        if (servers != null) {
            throw usage("Give the servers only once");
        }
        servers = text;
    }

    /** Takes the value of a command's other name for {@code --client-configuration}. */
    public void takeProperties(Path file) {
        if (properties != null) {
            throw usage("Give --client-configuration only once");
        }
        properties = file;
    }

    /** Whether a file with this name may exist. */
    public static boolean isPlace(String argument) {
        return !argument.isEmpty() && !Files.notExists(Path.of(argument));
    }

    /** Whether the user gave {@code --server}. */
    public boolean hasServers() {
        return servers != null;
    }

    /** Whether the user named a local server. */
    public boolean isLocal() {
        return local != null;
    }

    /** Whether the user named it by the last argument. */
    public boolean hasLocalArgument() {
        return localArgument != null;
    }

    /** Whether the user gave {@code --auth}, {@code --auth-file} or a client configuration. */
    public boolean hasIdentity() {
        return !auth.isEmpty() || authFile != null || properties != null;
    }

    /** Whether the servers come from the variable, because the command line names none. */
    public boolean usesVariable() {
        return !hasServers()
                && !isLocal()
                && !System.getenv().getOrDefault(SERVERS_VARIABLE, "").isBlank();
    }

    /** For a command that changes something: shows the servers if the user has not typed them. */
    public void announce() {
        if (usesVariable()) {
            err().println("Using " + SERVERS_VARIABLE + "=" + servers());
        }
    }

    /** The value of {@code --server} as the user typed it, or its default. */
    public String serversText() {
        if (usesVariable()) {
            return System.getenv(SERVERS_VARIABLE).strip();
        }
        return servers == null ? SERVERS_DEFAULT : servers;
    }

    /** The servers, perhaps with a chroot. */
    public ConnectString servers() {
        try {
            return ConnectString.parse(serversText());
        } catch (IllegalArgumentException e) {
            throw usage(
                    "Invalid value for "
                            + (usesVariable() ? SERVERS_VARIABLE : "option '--server'")
                            + ": "
                            + e.getMessage());
        }
    }

    /** The servers, for a command that takes no chroot. */
    public List<InetSocketAddress> addresses() throws IOException {
        ConnectString given = servers();
        if (!given.chroot().isEmpty()) {
            throw new IOException(
                    "remove the path from "
                            + (usesVariable() ? SERVERS_VARIABLE : "--server")
                            + ", and use full paths of znodes");
        }
        return given.servers();
    }

    /** Names the servers for the user. */
    public String describe() {
        return isLocal() ? "the server of " + location().place() : servers().toString();
    }

    /**
     * The arguments with which another command connects in the same way. They contain no secret.
     * That command must take a zoo.cfg as its last argument.
     */
    public List<String> arguments() {
        List<String> words = new ArrayList<>();
        BiConsumer<String, Object> option =
                (name, value) -> {
                    if (command.commandLine().getParseResult().hasMatchedOption(name)) {
                        words.addAll(List.of(name, value.toString()));
                    }
                };
        option.accept("--local", local);
        if (isLocal() && words.isEmpty()) {
            words.add(local.toString());
        }
        option.accept("--server", servers);
        option.accept("--tls", tls);
        option.accept("--client-configuration", properties);
        option.accept("--auth-file", authFile);
        auth.forEach(_ -> option.accept("--auth", HIDDEN_LOGIN));
        return words;
    }

    /** The TLS and SASL settings, from the options and from the JVM's flags. */
    public ClientSettings settings() throws IOException {
        if (settings == null) {
            settings =
                    ClientSettings.read(tls, properties, text -> err().println("warning: " + text))
                            .withOptionalLogin(warning -> err().println("zabra: " + warning));
        }
        return settings;
    }

    public List<Credential> credentials() throws IOException {
        if (credentials == null) {
            credentials = List.copyOf(readCredentials());
        }
        return credentials;
    }

    private List<Credential> readCredentials() throws IOException {
        List<Credential> all = new ArrayList<>();
        for (String text : auth) {
            all.add(Credential.parse(text));
        }
        List<String> lines = authFile == null ? List.of() : authFileLines();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    all.add(Credential.parse(lines.get(i)));
                }
            } catch (IOException e) {
                throw new IOException(
                        "%s: line %d is not SCHEME:SECRET, for example digest:super:PASSWORD"
                                .formatted(authFile, i + 1),
                        e);
            }
        }
        return all;
    }

    private List<String> authFileLines() throws IOException {
        if (Files.isDirectory(authFile)) {
            throw new IOException(authFile + ": is a directory");
        }
        try {
            String text = EditedLines.text(authFile);
            if (text.isBlank()) {
                err().println(
                                "warning: %s is empty, so it gives no login. It needs a line such as digest:super:PASSWORD"
                                        .formatted(authFile));
            }
            return text.lines().map(EditedLines::strip).toList();
        } catch (CharacterCodingException e) {
            throw new IOException(authFile + ": not UTF-8 text", e);
        }
    }

    /** For a command that must not leave open which ensemble it changes. */
    public void requireOneTarget() {
        if (isLocal() && hasServers()) {
            throw usage("Give either --server or a local server");
        }
    }

    /** Makes {@code --server} the only server, for a command that also reads the local files. */
    public void forgetLocal() {
        local = null;
    }

    /** The zoo.cfg or data directory of the local server. */
    public DataLocation location() {
        if (localArgument != null && !isPlace(localArgument)) {
            throw usage(
                    TextEncoding.pathProblem(localArgument)
                            .orElse("'" + localArgument + "' is no zoo.cfg and no data directory"));
        }
        return new DataLocation(local, null);
    }

    PrintWriter err() {
        return command.commandLine().getErr();
    }

    private ParameterException usage(String text) {
        return new ParameterException(command.commandLine(), text);
    }

    /** Lets a zoo.cfg stand in the place of an optional action. */
    public static final class InsteadOfAction implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments,
                CommandSpec command,
                ArgSpec action,
                Map<String, Object> info) {
            String word = arguments.peek();
            OptionSpec local = command.findOption("--local");
            if (Stream.of(action.type().getEnumConstants())
                            .anyMatch(known -> known.toString().equalsIgnoreCase(word))
                    || !isPlace(word)
                    || local.getValue() != null) {
                return false;
            }
            local.setValue(Path.of(arguments.pop()));
            return true;
        }
    }
}
