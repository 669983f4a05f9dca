package zabra.tools.history;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import zabra.server.telemetry.audit.SessionFile;
import zabra.server.telemetry.audit.SessionRecord;

/** The connections of sessions, as far as the server of a source has recorded them. One thread. */
public final class Clients {
    private final Source source;
    private final Consumer<IOException> failures;
    private Map<Long, List<SessionRecord>> known;

    public Clients(Source source, Consumer<IOException> failures) {
        this.source = source;
        this.failures = failures;
    }

    public List<SessionRecord> of(long session) {
        if (known == null) {
            known = Map.of();
            try {
                if (source.directory().isPresent()) {
                    known = SessionFile.read(source.directory().get());
                }
            } catch (IOException e) {
                failures.accept(e);
            }
        }
        return known.getOrDefault(session, List.of());
    }

    /** Makes the next call read the file again. */
    public void forget() {
        known = null;
    }
}
