package zabra.peer.network;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import zabra.storage.FailureText;

/**
 * Tries the disk of the epochs on a thread of its own. One probe runs at a time, so a disk that
 * hangs holds only one thread. Loop only.
 */
final class DataDiskProbe {
    private final NetworkPorts ports;

    /** The probe that runs, and the newest one that waits. A new round replaces the older ones. */
    private final List<Consumer<String>> asked = new ArrayList<>();

    DataDiskProbe(NetworkPorts ports) {
        this.ports = ports;
    }

    void ask(Consumer<String> problem) {
        if (asked.size() > 1) {
            asked.removeLast();
        }
        asked.add(problem);
        if (asked.size() == 1) {
            start();
        }
    }

    private void start() {
        ports.threads()
                .run(
                        "probe",
                        () -> {
                            String problem = write();
                            ports.loop().execute(() -> ended(problem));
                        });
    }

    private String write() {
        try {
            ports.storage().probe();
            return "";
        } catch (IOException e) {
            return FailureText.of(e);
        }
    }

    private void ended(String problem) {
        asked.removeFirst().accept(problem);
        if (!asked.isEmpty()) {
            start();
        }
    }
}
