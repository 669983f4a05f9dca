package zabra.tools.s3.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URL;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.peer.access.Network;
import zabra.tools.settings.WrongSettingException;

/**
 * Chooses a proxy by {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, in both
 * spellings.
 */
final class Proxies {
    private static final Pattern FORM =
            Pattern.compile("(?i)(?:http://)?(?:([^:/]*)(?::(.*))?@)?([^@/]+)/?");
    private static final String LOOPBACK = "localhost,127.0.0.0/8,::1,";
    private static final String NOT_FOR_TUNNELS = "jdk.http.auth.tunneling.disabledSchemes";

    private Proxies() {}

    /**
     * A proxy.
     *
     * @param variable the one that names the proxy
     * @param login empty if it needs none
     */
    record Choice(String variable, Endpoint proxy, Optional<Login> login) {
        HttpURLConnection open(URL url) throws IOException {
            InetSocketAddress address =
                    InetSocketAddress.createUnresolved(proxy.host(), proxy.port());
            HttpURLConnection connection =
                    (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, address));
            login.ifPresent(user -> user.addTo(connection));
            return connection;
        }
    }

    /** Whether no proxy may be used for this server, not even that of Java's properties. */
    static boolean isDirect(Endpoint server, Variables variables) {
        String exceptions =
                LOOPBACK
                        + variables.get("no_proxy").orElse("")
                        + ","
                        + variables.get("NO_PROXY").orElse("");
        return Arrays.stream(exceptions.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .anyMatch(entry -> matches(entry, server));
    }

    /** Empty if the variables name no proxy for this server. */
    static Optional<Choice> choose(Endpoint server, Variables variables) throws IOException {
        String lower = server.scheme() + "_proxy";
        Optional<String> name = variables.first(lower, lower.toUpperCase(Locale.ROOT));
        if (name.isEmpty() || isDirect(server, variables)) {
            return Optional.empty();
        }
        String expected = name.get() + " must have the form http://[USER:PASSWORD@]HOST:PORT";
        Matcher parts = FORM.matcher(variables.get(name.get()).orElseThrow());
        if (!parts.matches() || parts.group().matches("(?i)(?!http:)\\w+://.*")) {
            throw new WrongSettingException(expected);
        }
        try {
            Endpoint proxy = Endpoint.parse(name.get(), "http://" + parts.group(3));
            if (parts.group(1) == null) {
                return Optional.of(new Choice(name.get(), proxy, Optional.empty()));
            }
            // Java sends no password for a tunnel unless this is set before its first request.
            System.getProperties().putIfAbsent(NOT_FOR_TUNNELS, "");
            String password = parts.group(2) == null ? "" : decode(parts.group(2));
            Login login = new Login(decode(parts.group(1)), password);
            return Optional.of(new Choice(name.get(), proxy, Optional.of(login)));
        } catch (IOException | IllegalArgumentException e) {
            // The cause could show a part of the password.
            throw new WrongSettingException(expected);
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    private static boolean matches(String entry, Endpoint server) {
        String name =
                entry.replaceFirst("^\\*?\\.", "").replaceFirst(":" + server.port() + "$", "");
        if (entry.equals("*") || server.host().equals(name)) {
            return true;
        }
        return server.isAddress()
                ? network(entry)
                        .flatMap(range -> network(server.host()).filter(range::contains))
                        .isPresent()
                : !name.isEmpty() && server.host().endsWith("." + name);
    }

    /** Reads an address, or a range such as 10.0.0.0/8. Empty for a name. */
    private static Optional<Network> network(String text) {
        return Network.parse(text.replaceAll("[\\[\\]]", ""));
    }

    /** Java reuses a connection only for the same instance. */
    private static final class Login extends Authenticator {
        private final String user;
        private final String password;

        Login(String user, String password) {
            this.user = user;
            this.password = password;
        }

        void addTo(HttpURLConnection connection) {
            if (connection.getURL().getProtocol().equals("https")) {
                connection.setAuthenticator(this);
                return;
            }
            // Java does not repeat an upload when the proxy asks for the password.
            byte[] both = (user + ":" + password).getBytes(UTF_8);
            connection.setRequestProperty(
                    "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(both));
        }

        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            return getRequestorType() == RequestorType.PROXY
                    ? new PasswordAuthentication(user, password.toCharArray())
                    : null;
        }
    }
}
