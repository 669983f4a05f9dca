package zabra.server.serving.ports;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import zabra.network.threads.Work;
import zabra.network.tls.HandshakeRehearsal;
import zabra.network.tls.TlsContext;
import zabra.server.run.Loggers;

/**
 * Runs some handshakes in memory and encrypts, in the background. A new server would otherwise
 * compile that code when a crowd of clients waits for it.
 */
final class TlsWarmUp {
    private static final Logger LOG = Loggers.of(TlsWarmUp.class);

    /** More would gain little, and their garbage would stay in the heap of an idle server. */
    private static final int HANDSHAKES = 30;

    /** After so many, the JVM uses the processor's instructions for AES, and not a loop in Java. */
    private static final int RECORDS = 10_000;

    /** Once in a process is enough, however many servers it has. */
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private TlsWarmUp() {}

    /**
     * Starts the warm-up at the first call.
     *
     * @param clientsWait ends the handshakes: real ones need the time, and warm the same code
     */
    static void begin(TlsContext context, BooleanSupplier clientsWait) {
        if (!context.usesBoringSsl() && BEGUN.compareAndSet(false, true)) {
            Work.BACKGROUND.execute(() -> run(context, clientsWait));
        }
    }

    private static void run(TlsContext context, BooleanSupplier clientsWait) {
        try {
            HandshakeRehearsal rehearsal = new HandshakeRehearsal(context);
            rehearsal.runOne();
            rehearsal.encrypt(RECORDS);
            for (int i = 1; i < HANDSHAKES && !clientsWait.getAsBoolean(); i++) {
                rehearsal.runOne();
            }
        } catch (IOException | RuntimeException e) {
            LOG.info("Cannot warm up TLS, so the first clients wait longer: {}", e.toString());
        }
    }
}
