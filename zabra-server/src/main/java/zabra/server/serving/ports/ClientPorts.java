package zabra.server.serving.ports;

import java.io.IOException;
import java.net.BindException;
import java.util.Optional;
import org.slf4j.Logger;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.network.client.ClientListener;
import zabra.network.client.ClientPortOptions;
import zabra.network.threads.Work;
import zabra.network.tls.Caller;
import zabra.network.tls.Certificates;
import zabra.network.tls.Handshakes;
import zabra.network.tls.PortMode;
import zabra.network.tls.TlsPort;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.TlsConfig;
import zabra.server.run.Loggers;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.server.telemetry.status.MetricTable;

/** The ports where clients connect, by plain text and by TLS. */
public final class ClientPorts {
    private static final Logger LOG = Loggers.of(ClientPorts.class);

    private final ClientPortOptions plain;
    private volatile TlsConfig tls;
    private final Certificates certificates;
    private final Handshakes handshakes;
    private volatile Runnable afterMove = () -> {};

    /** Opens no port. */
    public ClientPorts(ClientPortOptions plain, TlsConfig tls, Certificates certificates) {
        this.plain = plain;
        this.tls = tls;
        this.certificates = certificates;
        // The limits on connections count the waiting clients, too.
        this.handshakes = new Handshakes(tls.handshakesMax(), Integer.MAX_VALUE, Work.TLS);
    }

    /**
     * Opens them.
     *
     * @param serving whether clients are served at once, or wait for a quorum
     * @throws BindException if one is taken
     */
    public void open(ClientListener listener, boolean serving) throws IOException {
        String line =
                serving
                        ? "Serving clients on port {}{}"
                        : "Listening for clients on port {}{}, waiting for a quorum";
        if (tls.clients().filter(own -> certificates.of(own).get().usesBoringSsl()).isPresent()) {
            LOG.info("Using BoringSSL for clients");
        }
        if (plain.isListening()) {
            PortMode mode = tls.clientPort();
            if (mode.takesTls()) {
                listener.start(plain, port(false));
            } else {
                listener.start(plain);
            }
            LOG.info(
                    line,
                    listener.port(),
                    switch (mode) {
                        case PLAIN -> "";
                        case TLS -> " by TLS";
                        case BOTH -> " by TLS or plain text";
                    });
            logAsZooKeeper(plain.host(), listener.port());
        }
        if (tls.securePort().isListening()) {
            try {
                listener.startSecure(tls.securePort(), port(true));
            } catch (BindException e) {
                throw new StartException(
                        ServerExit.FAILED,
                        "secureClientPort "
                                + tls.securePort().port()
                                + ": "
                                + e.getMessage()
                                + "; check secureClientPortAddress, or stop what listens there",
                        e);
            }
            LOG.info(line, listener.securePort(), " by TLS");
            logAsZooKeeper(tls.securePort().host(), listener.securePort());
        }
        tls.clients()
                .ifPresent(
                        own -> TlsWarmUp.begin(certificates.of(own).get(), handshakes::hasQueue));
    }

    /**
     * Closes a port, and opens it at another address. Connected clients stay.
     *
     * @param secure whether it is the TLS port
     * @throws IOException if the new address cannot be bound; the caller may try again
     */
    public void move(ClientListener listener, boolean secure, PeerAddress address)
            throws IOException {
        if (secure && tls.clients().isEmpty()) {
            throw new IOException(
                    "this server started without TLS for clients, and must be restarted with a key"
                            + " store");
        }
        ClientPortOptions port =
                new ClientPortOptions(address.port(), address.host(), plain.backlog());
        listener.unbind(secure);
        if (secure) {
            listener.startSecure(port, port(true));
        } else if (tls.clientPort().takesTls()) {
            listener.start(port, port(false));
        } else {
            listener.start(port);
        }
        LOG.info("Serving clients on port {}{}", address.port(), secure ? " by TLS" : "");
        afterMove.run();
    }

    /** Sets what runs after each {@link #move}. */
    public void whenMoved(Runnable action) {
        afterMove = action;
    }

    /** Changes whether a client port that has TLS also accepts plain text. */
    public void change(TlsConfig next) {
        tls = next;
    }

    private TlsPort port(boolean secure) {
        return new TlsPort(
                certificates.of(tls.clients().orElseThrow()),
                handshakes,
                _ -> !secure && tls.clientPort().takesPlain(),
                Caller.CLIENT);
    }

    /** The finding while a crowd keeps TLS clients out. Any thread. */
    public Optional<Finding> crowdFinding() {
        long count = handshakes.turnedAwayLately();
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        FindingKind.SERVER_TLS_CROWD.found(
                                "More clients have started a TLS handshake than the server could"
                                        + " finish in time. Connections that were turned away: "
                                        + count
                                        + "."));
    }

    /** Declares the TLS metrics. */
    public static void declare(MetricTable<ClientPorts> t) {
        t.shared(
                        "outstanding_tls_handshake",
                        "TLS handshakes that are in progress, or wait in the queue")
                .gauge(s -> s.handshakes.outstanding());
        t.shared("unsuccessful_handshake", "failed TLS handshakes")
                .count(s -> s.handshakes.failedCount());
        t.shared("tls_handshake_exceeded", "how often there were too many TLS handshakes")
                .count(s -> s.handshakes.exceededCount());
        t.ifPresent(s -> Optional.of(s.certificates).filter(all -> !all.isEmpty()))
                .own(
                        "tls_certificate_days_left",
                        "days until the certificate or its authority ends")
                .gauge(all -> all.daysLeft());
    }

    /** Test containers and scripts wait for this line. */
    private static void logAsZooKeeper(String host, int port) {
        LOG.info("binding to port {}:{}", host.isEmpty() ? "0.0.0.0/0.0.0.0" : "/" + host, port);
    }
}
