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
    /** A client whose requests fail once it has tried every server. */
    public ClientBuilder client(ConnectString servers, Duration sessionTimeout) {
        ClientBuilder builder = ZabraClient.to(servers).timeout(sessionTimeout).sockets(sockets);
        login.ifPresent(builder::login);
        return builder.patience(Duration.ZERO);
    }
}
