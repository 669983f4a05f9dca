package zabra.server.console;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.json.JsonObject;
import zabra.network.client.LocalConnection;
import zabra.network.http.HttpCall;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.SuperUsers;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IpAuthProvider;
import zabra.tree.acl.SaslAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/** Decides who calls the console, and answers the calls that log in and out. Thread-safe. */
final class LoginApi {
    private static final int CHARACTERS_MAX = 1024;

    /** A token begins with the id of the server that has the login. */
    private static final Pattern TOKEN = Pattern.compile("(\\d{1,18})-([0-9a-f]{64})");

    private final long sid;
    private final Predicate<UserSession> admitted;
    private final Supplier<ServerConfig> config;
    private final BooleanSupplier saslPasswords;
    private final boolean ipIdentity;
    private final Logins logins;

    LoginApi(
            Supplier<ServerConfig> config,
            BooleanSupplier saslPasswords,
            Logins logins,
            long sid,
            Predicate<UserSession> admitted) {
        this.sid = sid;
        this.admitted = admitted;
        this.config = config;
        this.saslPasswords = saslPasswords;
        this.ipIdentity = config.get().http().console().ipIdentity();
        this.logins = logins;
    }

    LocalConnection.Client client(HttpCall call) {
        AuthConfig auth = config.get().auth();
        List<Id> identities = new ArrayList<>();
        if (ipIdentity) {
            identities.add(new Id(IpAuthProvider.SCHEME, call.remoteHost()));
        }
        call.certificate()
                .map(new X509AuthProvider(auth.x509SuperUser(), auth.altNamePattern())::identities)
                .ifPresent(identities::addAll);
        return new LocalConnection.Client(
                call.remoteHost(), call.secure(), List.copyOf(identities));
    }

    /** The server that has the login of a token; this one for any other text. */
    long serverOf(String token) {
        Matcher parts = TOKEN.matcher(token);
        return parts.matches() ? Long.parseLong(parts.group(1)) : sid;
    }

    UserSession user(LocalConnection.Client client, String token) throws ApiException {
        Matcher parts = TOKEN.matcher(token);
        UserSession user = logins.find(client, parts.matches() ? parts.group(2) : token);
        if (user.hasOutdatedPassword()
                || (user.hasPassword()
                        && SuperUsers.of(config.get().auth()).hasRemoved(user.identities()))) {
            logins.logOut(user);
            throw Logins.ended();
        }
        return user;
    }

    /** Whether the user has an identity of a scheme that this server requires. */
    boolean isAdmitted(UserSession user) {
        return admitted.test(user);
    }

    /** Who the user is, and how to log in. */
    JsonObject describe(UserSession user) {
        return new JsonObject()
                .put("admitted", isAdmitted(user))
                .put("loggedIn", user.hasPassword())
                .put("schemes", schemes(user))
                .put(
                        "identities",
                        user.identities().stream()
                                .map(id ->
                                        new JsonObject()
                                                .put("scheme", id.scheme())
                                                .put(
                                                        "id",
                                                        id.scheme()
                                                                        .equals(
                                                                                DigestAuthProvider
                                                                                        .SCHEME)
                                                                ? id.id().split(":", 2)[0]
                                                                : id.id())));
    }

    /** The schemes for which this user can type a password. */
    private List<String> schemes(UserSession user) {
        AuthConfig auth = config.get().auth();
        List<String> schemes = new ArrayList<>();
        if (saslPasswords.getAsBoolean()) {
            schemes.add(SaslAuthProvider.SCHEME);
        }
        if (auth.digestEnabled()) {
            schemes.add(DigestAuthProvider.SCHEME);
        }
        return schemes.stream()
                .filter(scheme -> isAdmitted(user) || auth.enforceSchemes().contains(scheme))
                .filter(scheme ->
                        !scheme.equals(SaslAuthProvider.SCHEME) || isPrivate(user.client()))
                .toList();
    }

    /**
     * A SASL client never sends its password over the network, so the console must not ask for it
     * in plain text.
     */
    private static boolean isPrivate(LocalConnection.Client client) {
        return client.secure() || InetAddress.ofLiteral(client.host()).isLoopbackAddress();
    }

    JsonObject logIn(UserSession user, ApiRequest request) throws ApiException {
        String scheme = request.text("scheme");
        Password password =
                new Password(
                        scheme.equals(SaslAuthProvider.SCHEME),
                        request.text("user"),
                        request.text("password"));
        if (!schemes(user).contains(scheme)) {
            throw ApiException.invalid("You cannot log in with this scheme here.");
        }
        if (password.user().isEmpty()
                || password.user().length() + password.secret().length() > CHARACTERS_MAX) {
            throw ApiException.of(ErrorCode.AUTHFAILED);
        }
        return new JsonObject().put("token", sid + "-" + logins.logIn(user.client(), password));
    }

    JsonObject logOut(UserSession user) {
        if (user.hasPassword()) {
            logins.logOut(user);
        }
        return new JsonObject();
    }
}
