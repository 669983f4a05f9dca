package zabra.cli.client;

import java.io.IOException;
import zabra.client.ClientException;
import zabra.tools.connect.Connector;
import zabra.tools.connect.LocalTarget;

/** Tells the user which options to check after a connection or a request has failed. */
final class ConnectionAdvice {
    private final ConnectionOptions options;

    ConnectionAdvice(ConnectionOptions options) {
        this.options = options;
    }

    IOException explained(ClientException failure, Connector connector) {
        String message =
                options.isLocal()
                        ? LocalTarget.withoutAddress(failure.getMessage())
                        : failure.getMessage();
        return new IOException(message + advice(failure, connector), failure);
    }

    private String advice(ClientException failure, Connector connector) {
        return switch (failure.code()) {
            case NOAUTH ->
                    ". Use --auth-file with the owner or the super user, or --local"
                            + (connector.credentials().isEmpty()
                                    ? ""
                                    : ". A wrong digest password also causes this error");
            case CONNECTIONLOSS ->
                    failure.isUncertain() || options.isLocal() ? "" : toReach(connector.usesTls());
            default -> "";
        };
    }

    /**
     * What to check if the servers of {@code --server} cannot be reached. It follows the reason.
     */
    String toReach(boolean usesTls) {
        return ". Check that "
                + options.serversText()
                + (options.usesVariable()
                        ? " (from " + ConnectionOptions.SERVERS_VARIABLE + ")"
                        : "")
                + " is the client port of a running server. A server closes or resets the"
                + " connection if this machine has reached maxClientCnxns"
                + (usesTls
                        ? ". The port must use TLS. The server's certificate must have that host"
                                + " name, and each side must trust the authority of the other's"
                                + " certificate"
                        : ". Name another server with --server, and add --tls if the port uses"
                                + " TLS");
    }
}
