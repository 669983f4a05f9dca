package zabra.server.administration.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import zabra.admin.reports.AccessReports;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.peer.access.Refusals;
import zabra.peer.access.UseRecord;
import zabra.server.run.Loggers;
import zabra.storage.DurableFiles;

/**
 * The file in which a server keeps its record and its rehearsal across restarts. One thread at a
 * time.
 */
public final class RecordFile {
    private static final Logger LOG = Loggers.of(RecordFile.class);
    private static final String NAME = "access.json";

    /**
     * The content of the file.
     *
     * @param stopped whether the server has served no request since
     * @param rehearsal the hash code of the rehearsed rules
     */
    public record Saved(
            long watchedSince,
            long time,
            boolean stopped,
            List<AccessReports.Gap> gaps,
            List<UseRecord.Client> clients,
            int rehearsal,
            Refusals.Report wouldRefuse) {}

    private final Path file;
    private boolean failed;

    RecordFile(Path snapshotDirectory) {
        file = snapshotDirectory.resolve(NAME);
    }

    /** Empty if there is no file, or if it is damaged. */
    Optional<Saved> read() {
        try {
            return Optional.of(
                    JsonRecords.read(Saved.class, JsonReader.read(Files.readString(file))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "Cannot read {}, so the record of zabra access has a gap: {}",
                    file,
                    e.toString());
            return Optional.empty();
        }
    }

    void write(Saved saved) {
        byte[] json = JsonRecords.write(saved).toString().getBytes(StandardCharsets.UTF_8);
        try {
            DurableFiles.replace(file, out -> out.write(json));
            failed = false;
        } catch (IOException e) {
            warn(e);
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException failure) {
        if (!failed) {
            failed = true;
            LOG.warn(
                    "Cannot write {}, so a restart would leave a gap in the record of zabra access:"
                            + " {}",
                    file,
                    failure.toString());
        }
    }
}
