package zabra.tools.connect;

import java.io.IOException;
import java.io.StringReader;
import java.net.Socket;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import zabra.client.Login;
import zabra.client.Sockets;
import zabra.network.sasl.JaasPath;
import zabra.network.sasl.JaasTypos;
import zabra.network.sasl.SaslLogin;
import zabra.network.tls.ClientAuth;
import zabra.network.tls.CurrentTls;
import zabra.network.tls.NameRules;
import zabra.network.tls.PortMode;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.StoreType;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsOptions;
import zabra.server.config.ServerConfig;
import zabra.server.config.TextFile;

/**
 * The TLS and SASL settings of a command. They come from the option {@code --tls}, and from the
 * properties of ZooKeeper's Java client. Key stores are read, and logins begin, only when they are
 * needed.
 */
public final class ClientSettings {
    private static final String SSL = "zookeeper.ssl.";

    /** A line that is no comment, and has such a character. */
    private static final Pattern BEYOND_ASCII = Pattern.compile("\\s*+(?![#!]).*?\\P{ASCII}");

    private static final Pattern FLAG = Pattern.compile("(?<!\\S)-D([^=\\s]+)=(\\S*)");

    private final Properties values;
    private final Path tlsDirectory;

    /** Null if a login that cannot begin is an error. */
    private final Consumer<String> loginWarnings;

    private ClientSettings(Properties values, Path tlsDirectory, Consumer<String> loginWarnings) {
        this.loginWarnings = loginWarnings;
        this.tlsDirectory = tlsDirectory;
        this.values = values;
    }

    /**
     * @param tlsDirectory holds tls.crt, tls.key and ca.crt, and overrides the TLS properties; or
     *     null
     * @param file properties that override those of the JVM; or null
     */
    public static ClientSettings read(Path tlsDirectory, Path file) throws IOException {
        return read(tlsDirectory, file, _ -> {});
    }

    /** The same, and it warns of each line that may be read otherwise than an editor shows it. */
    public static ClientSettings read(Path tlsDirectory, Path file, Consumer<String> warnings)
            throws IOException {
        Properties values = new Properties();
        values.putAll(System.getProperties());
        if (file != null) {
            load(file, values, warnings);
        }
        ClientSettings settings = new ClientSettings(values, tlsDirectory, null);
        settings.jaasFile().ifPresent(jaas -> JaasTypos.in(jaas).forEach(warnings));
        return settings;
    }

    private static void load(Path file, Properties values, Consumer<String> warnings)
            throws IOException {
        try {
            String text = TextFile.read(file).text();
            Properties written = new Properties();
            written.load(new StringReader(text));
            // ZooKeeper's client trims each value of its file, also a password.
            written.forEach((key, value) -> values.put(key, value.toString().trim()));
            List<String> lines = text.lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                if (BEYOND_ASCII.matcher(lines.get(i)).lookingAt()) {
                    warnings.accept(
                            "%s: line %d: characters beyond ASCII are read as Latin-1, as in ZooKeeper. Write a letter as \\uXXXX, and remove an invisible character"
                                    .formatted(file, i + 1));
                }
            }
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Goes on without a login if there is no ticket, or if the JAAS file cannot be used, as
     * ZooKeeper's client does.
     */
    public ClientSettings withOptionalLogin(Consumer<String> warnings) {
        return new ClientSettings(values, tlsDirectory, warnings);
    }

    /** For {@code zabra check}, whose JVM has a server's flags. Replaces them by a client's. */
    public ClientSettings withClientFlags(Map<String, String> environment) {
        Properties client = (Properties) values.clone();
        forEachFlag(environment.get("SERVER_JVMFLAGS"), client::remove);
        forEachFlag(environment.get("JVMFLAGS"), client::setProperty);
        forEachFlag(environment.get("CLIENT_JVMFLAGS"), client::setProperty);
        return new ClientSettings(client, tlsDirectory, loginWarnings);
    }

    private static void forEachFlag(String flags, BiConsumer<String, String> action) {
        if (flags != null) {
            FLAG.matcher(flags).results().forEach(f -> action.accept(f.group(1), f.group(2)));
        }
    }

    private boolean isSet(String key, boolean otherwise) {
        String value = values.getProperty(key);
        return value == null ? otherwise : Boolean.parseBoolean(value.strip());
    }

    /** Opens sessions with these settings. */
    public Connector connector() throws IOException {
        return new Connector(sockets(), usesTls(), login());
    }

    /**
     * For the ports of {@link ServerAddress#of}. Without TLS settings of its own, it uses the
     * server's certificate and trust store.
     */
    public Connector connector(ServerConfig server) throws IOException {
        Optional<Sockets> secure = tlsSockets(server);
        return new Connector(secure.orElse(Socket::new), secure.isPresent(), login());
    }

    /** The sockets of {@link #connector(ServerConfig)}; empty for plain text. */
    public Optional<Sockets> tlsSockets(ServerConfig server) throws IOException {
        PortMode mode =
                server.clientPort().isListening() ? server.tls().clientPort() : PortMode.TLS;
        if (mode.takesTls() && usesTls()) {
            return Optional.of(sockets());
        }
        if (mode.takesPlain() || server.tls().clients().isEmpty()) {
            return Optional.empty();
        }
        // The file does not say by which names clients call the servers.
        SSLContext context = TlsContext.read(server.tls().clients().get()).context();
        return Optional.of(Sockets.tls(context, false));
    }

    /** Plain or TLS sockets. Four-letter words need no more than this. */
    public Sockets sockets() throws IOException {
        return tls().map(context -> Sockets.tls(context, verifiesHostName())).orElse(Socket::new);
    }

    /** Whether the server's certificate must name the host. */
    public boolean verifiesHostName() {
        return tlsDirectory != null || isSet(SSL + "hostnameVerification", true);
    }

    /** For a command that runs for weeks: each socket gets the certificates as they are then. */
    public Sockets renewingSockets() throws IOException {
        Optional<TlsOptions> options = usesTls() ? withKeys() : Optional.empty();
        if (options.isEmpty()) {
            return () -> sockets().make();
        }
        CurrentTls current = new CurrentTls(options.get());
        return () -> Sockets.tls(current.context(), verifiesHostName()).make();
    }

    /** The keys and trusted certificates; empty for plain text. */
    public Optional<SSLContext> tls() throws IOException {
        if (!usesTls()) {
            return Optional.empty();
        }
        Optional<TlsOptions> options = withKeys();
        return Optional.of(
                options.isPresent()
                        ? TlsContext.read(options.get()).context()
                        : TlsContext.anonymous(trusted()));
    }

    private boolean usesTls() {
        return tlsDirectory != null || isSet("zookeeper.client.secure", false);
    }

    /** Empty if the client has no certificate. */
    private Optional<TlsOptions> withKeys() throws IOException {
        Optional<StoreOptions> keys = tlsDirectory != null ? secret("tls.crt") : keyStore();
        Optional<StoreOptions> trusted = trusted();
        return keys.map(own ->
                new TlsOptions(
                        own,
                        trusted,
                        List.of("TLSv1.3", "TLSv1.2"),
                        List.of(),
                        ClientAuth.NONE,
                        NameRules.UNCHECKED,
                        TlsOptions.Revocation.UNCHECKED,
                        Optional.empty(),
                        Optional.empty(),
                        TlsOptions.Provider.JDK));
    }

    private Optional<StoreOptions> trusted() throws IOException {
        return tlsDirectory != null ? secret("ca.crt") : store("trustStore");
    }

    private Optional<StoreOptions> keyStore() throws IOException {
        Optional<StoreOptions> separate = store("client.keyStore");
        return separate.isPresent() ? separate : store("keyStore");
    }

    private Optional<StoreOptions> secret(String name) {
        return Optional.of(StoreOptions.of("--tls", tlsDirectory.resolve(name)));
    }

    private Optional<StoreOptions> store(String which) throws IOException {
        String key = SSL + which + ".location";
        String file = values.getProperty(key);
        if (file == null) {
            return Optional.empty();
        }
        return Optional.of(
                new StoreOptions(
                        key,
                        Path.of(file),
                        Optional.empty(),
                        type(SSL + which + ".type"),
                        values.getProperty(SSL + which + ".password", ""),
                        Optional.ofNullable(values.getProperty(SSL + which + ".passwordPath"))
                                .map(Path::of)));
    }

    private Optional<StoreType> type(String key) throws IOException {
        String value = values.getProperty(key, "");
        if (value.isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(StoreType.valueOf(value.strip().toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    key + "=" + value + ": expected one of " + List.of(StoreType.values()), e);
        }
    }

    /** The SASL login from the JAAS file's {@code Client} section; empty if there is none. */
    public Optional<Login> login() throws IOException {
        Optional<Path> file = jaasFile();
        if (file.isEmpty()) {
            return Optional.empty();
        }
        String section = text("zookeeper.sasl.clientconfig", "Client");
        try {
            return SaslLogin.ofClient(file.get(), section).map(this::toServers);
        } catch (IOException e) {
            if (loginWarnings == null) {
                throw e;
            }
            loginWarnings.accept("going on without a login: " + e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<Path> jaasFile() {
        String file = text("java.security.auth.login.config", "");
        return file.isEmpty() || !isSet("zookeeper.sasl.client", true)
                ? Optional.empty()
                : Optional.of(JaasPath.parse(file));
    }

    private Login toServers(SaslLogin login) {
        String principal = text("zookeeper.server.principal", "");
        if (!principal.isEmpty()) {
            return _ -> login.begin(principal);
        }
        String service = text("zookeeper.sasl.client.username", "zookeeper") + "/";
        return isSet("zookeeper.sasl.client.canonicalize.hostname", true)
                ? server -> login.beginByCanonicalName(service::concat, server)
                : server -> login.begin(service + server.getHostString());
    }

    private String text(String key, String otherwise) {
        return values.getProperty(key, otherwise).strip();
    }
}
