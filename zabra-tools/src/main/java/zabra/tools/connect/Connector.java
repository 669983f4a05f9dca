package zabra.tools.connect;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.Login;
import zabra.client.Sockets;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;

/**
 * Gives every session of a command the same TLS and SASL settings.
 *
 * @param credentials the owner of a session adds them after it has connected
 */
public record Connector(
        Sockets sockets, boolean usesTls, Optional<Login> login, List<Credential> credentials) {
    /**
     * Commands do not repeat writes, so they wait for a slow server as long as the session allows.
     */
    private static final Duration SILENCE = Duration.ofDays(1);

    /** A command that starts during an election waits for this long. */
    public static final Duration ELECTION = Duration.ofSeconds(5);

    /** Without credentials. */
    public Connector(Sockets sockets, boolean usesTls, Optional<Login> login) {
        this(sockets, usesTls, login, List.of());
    }

    /** Whether a request has failed because the login was wrong or missing. */
    public static boolean isLoginFailure(ClientException refusal) {
        return refusal.code() == ErrorCode.AUTHFAILED
                || refusal.code() == ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH;
    }

    /** Whether the user has given a password or a SASL login. */
    public boolean hasLogin() {
        return login.isPresent() || !credentials.isEmpty();
    }

    public Connector with(List<Credential> others) {
        return new Connector(sockets, usesTls, login, others);
    }

    /** A client whose requests fail once it has tried every server. */
    public ClientBuilder client(ConnectString servers, Duration sessionTimeout) {
        return builder(servers, sessionTimeout)
                .silenceTimeout(SILENCE)
                .connectionWait(Duration.ZERO);
    }

    /** A client that leaves a silent server soon, and replaces an expired session. */
    public ClientBuilder lastingClient(ConnectString servers, Duration sessionTimeout) {
        return builder(servers, sessionTimeout).autoRecover(true).connectionWait(ELECTION);
    }

    private ClientBuilder builder(ConnectString servers, Duration sessionTimeout) {
        // ZooKeeper's shell takes a timeout of 0, and the server raises it to its minimum.
        Duration asked = sessionTimeout.isPositive() ? sessionTimeout : Duration.ofMillis(1);
        ClientBuilder builder = ZabraClient.to(servers).sessionTimeout(asked).sockets(sockets);
        login.ifPresent(builder::loginIfOffered);
        return builder;
    }
}
