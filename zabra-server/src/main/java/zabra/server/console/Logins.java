package zabra.server.console;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import zabra.network.client.LocalConnection;
import zabra.peer.port.Clock;
import zabra.protocol.OpCode;

/**
 * The users of the console. A user with a password has a random token, which only works with the
 * same certificate and, if that is an identity, the same address. A proxy may have several
 * addresses. Users without a password share a session if they have the same address and
 * certificate. Thread-safe.
 */
final class Logins {
    static final int USERS_MAX = 64;
    static final long IDLE_MILLIS = 30 * 60_000;

    private static final int TOKEN_BYTES = 32;

    /** The token is empty without a password. */
    private record Key(LocalConnection.Client client, String token) {
        Key {
            client =
                    token.isEmpty()
                            ? client
                            : new LocalConnection.Client("", client.secure(), client.identities());
        }
    }

    private record Login(UserSession session, long usedMillis) {}

    private final BiFunction<LocalConnection.Client, Optional<Password>, UserSession> sessions;
    private final Predicate<UserSession> administrators;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final Map<Key, Login> logins = new HashMap<>();

    Logins(
            BiFunction<LocalConnection.Client, Optional<Password>, UserSession> sessions,
            Predicate<UserSession> administrators,
            Clock clock) {
        this.administrators = administrators;
        this.sessions = sessions;
        this.clock = clock;
    }

    static ApiException ended() {
        return new ApiException(403, "LOGIN_ENDED", "Your login has ended. Log in again.");
    }

    /** The session of a token, or that of a user without a password if the token is empty. */
    synchronized UserSession find(LocalConnection.Client client, String token) throws ApiException {
        Key key = new Key(client, token);
        Login known = logins.get(key);
        if (known == null && !token.isEmpty()) {
            throw ended();
        }
        UserSession session =
                known == null ? sessions.apply(client, Optional.empty()) : known.session();
        put(key, session);
        return session;
    }

    /** Lets the server check a password, and returns a new token. */
    String logIn(LocalConnection.Client client, Password password) throws ApiException {
        UserSession session = sessions.apply(client, Optional.of(password));
        try {
            session.request(OpCode.WHO_AM_I, _ -> {});
        } catch (ApiException e) {
            session.end();
            throw e;
        }
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = HexFormat.of().formatHex(bytes);
        put(new Key(client, token), session);
        return token;
    }

    synchronized void logOut(UserSession session) {
        removeIf(login -> login.session().equals(session));
    }

    /**
     * If there is no room, a login of the lowest {@link #rank} ends: of the address with the most
     * logins, the one that was used least recently.
     */
    private synchronized void put(Key key, UserSession session) {
        if (logins.size() >= USERS_MAX && !logins.containsKey(key)) {
            Map<String, Integer> counts = new HashMap<>();
            logins.values()
                    .forEach(each -> counts.merge(each.session().client().host(), 1, Integer::sum));
            logOut(
                    Collections.min(
                                    logins.values(),
                                    Comparator.<Login>comparingInt(login -> rank(login.session()))
                                            .thenComparingInt(login ->
                                                    -counts.get(login.session().client().host()))
                                            .thenComparingLong(Login::usedMillis))
                            .session());
        }
        logins.put(key, new Login(session, clock.monotonicMillis()));
    }

    /**
     * Anybody can make digest logins, so they must not displace those that the server has checked.
     */
    private int rank(UserSession user) {
        if (administrators.test(user)) {
            return 2;
        }
        return user.hasPassword() && !user.hasUncheckedPassword() ? 1 : 0;
    }

    /** Ends idle logins, and closes idle sessions. It does not wait for the server. */
    synchronized void closeIdle() {
        removeIf(login -> clock.monotonicMillis() - login.usedMillis() > IDLE_MILLIS);
        logins.values().forEach(login -> Console.THREADS.execute(login.session()::closeIfIdle));
    }

    /** Ends all logins. Completes when their sessions are closed. */
    synchronized CompletableFuture<Void> endAll() {
        return CompletableFuture.allOf(
                logins.values().stream()
                        .map(login ->
                                CompletableFuture.runAsync(login.session()::end, Console.THREADS))
                        .toArray(CompletableFuture<?>[]::new));
    }

    private void removeIf(Predicate<Login> condition) {
        List<Login> removed = logins.values().stream().filter(condition).toList();
        logins.values().removeAll(removed);
        removed.forEach(login -> Console.THREADS.execute(login.session()::end));
    }
}
