package zabra.tools.connect;

import java.time.Duration;
import java.util.Optional;
import zabra.client.ClientBuilder;
import zabra.client.ConnectString;
import zabra.client.Login;
import zabra.client.Sockets;
import zabra.client.ZabraClient;

/** Gives every session of a command the same TLS and SASL settings. */
public record Connector(Sockets sockets, boolean usesTls, Optional<Login> login) {
    /**
     * Commands do not repeat writes, so they wait for a slow server as long as the session allows.
     */
    private static final Duration SILENCE = Duration.ofDays(1);

    /** A client whose requests fail once it has tried every server. */
    public ClientBuilder client(ConnectString servers, Duration sessionTimeout) {
        ClientBuilder builder =
                ZabraClient.to(servers)
                        .timeout(sessionTimeout)
                        .silenceTimeout(SILENCE)
                        .sockets(sockets);
        login.ifPresent(builder::loginIfOffered);
        return builder.connectionWait(Duration.ZERO);
    }
}
