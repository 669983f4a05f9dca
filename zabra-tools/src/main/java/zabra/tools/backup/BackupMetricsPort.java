package zabra.tools.backup;

import java.io.IOException;
import java.util.function.Consumer;
import zabra.network.http.HttpPortOptions;
import zabra.network.http.HttpServer;
import zabra.tools.metrics.MetricsPort;

/**
 * Serves a backup's {@code /metrics}. A backup also runs without the port, which another process
 * may still have, or whose address may come late. One thread.
 */
public final class BackupMetricsPort implements AutoCloseable {
    private final HttpPortOptions port;
    private final BackupMetrics metrics;
    private final Consumer<String> notes;
    private HttpServer server;
    private String lastNote = "";

    public BackupMetricsPort(HttpPortOptions port, BackupMetrics metrics, Consumer<String> notes) {
        this.port = port;
        this.metrics = metrics;
        this.notes = notes;
    }

    /** Tries to open the port, unless the port is open or off. */
    public void tryToOpen() {
        if (!port.isListening() || server != null) {
            return;
        }
        try {
            server = MetricsPort.serve(port, metrics::text);
        } catch (IOException | RuntimeException e) {
            String note = "The backup runs without metrics: " + e.getMessage();
            if (!note.equals(lastNote)) {
                notes.accept(note);
            }
            lastNote = note;
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
