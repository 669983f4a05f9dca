package zabra.server.reports;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

/**
 * What one server tells {@code zabra status} and the consoles about itself. It names no znode, no
 * client and no secret. The components are fields of JSON that other releases read, so their names
 * must stay. Ages are durations, so that the clocks need not agree.
 *
 * @param build as in {@code srvr}
 * @param zone empty if the server names none
 * @param members the server lines; empty for a standalone server
 * @param settings those that must be equal on all members
 * @param backup the last backup of this server's files
 * @param findings what the server has found by itself
 * @param complete whether the backup and the findings could be read
 * @param accepted the ids in {@code status.accept}
 */
public record ServerFacts(
        long sid,
        String build,
        String zone,
        State state,
        String members,
        List<Setting> settings,
        Optional<Backup> backup,
        List<OwnFinding> findings,
        boolean complete,
        List<String> accepted) {
    /** The four-letter word that a server answers with its facts. */
    public static final String WORD = "safe";

    /**
     * @param role as in {@code srvr}, or {@code looking}
     * @param whyIdle why the server has no quorum; empty if it has one
     * @param writeAgeMillis empty if the server has applied no transaction since its start
     * @param memoryBytes its memory budget
     */
    public record State(
            String role,
            long zxid,
            int connections,
            long requests,
            String whyIdle,
            Optional<Long> writeAgeMillis,
            long uptimeMillis,
            long memoryBytes) {}

    public record Setting(String key, String value) {}

    /** The backup has everything that is older than {@code ageMillis}. */
    public record Backup(long ageMillis, boolean continuous) {}

    /** A {@link Finding} as JSON. */
    public record OwnFinding(String severity, String id, String text, String remedy) {
        public static OwnFinding of(Finding found) {
            return new OwnFinding(
                    found.severity().word(), found.id(), found.text(), found.remedy());
        }

        Finding finding() {
            return new Finding(Finding.Severity.of(severity), id, "", text, remedy);
        }
    }

    /** Empty if the text is no such report. */
    public static Optional<ServerFacts> parse(String text) {
        try {
            return of(JsonReader.read(text));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The same for a result of {@link JsonReader}. */
    public static Optional<ServerFacts> of(Object json) {
        return Optional.of(JsonRecords.read(ServerFacts.class, json))
                .filter(facts -> !facts.state.role.isEmpty());
    }

    /** Empty for a standalone server, and for lines that this release cannot read. */
    public Optional<Membership> membership() {
        try {
            return Optional.of(members).filter(text -> !text.isBlank()).map(Membership::parse);
        } catch (InvalidMembershipException e) {
            return Optional.empty();
        }
    }
}
