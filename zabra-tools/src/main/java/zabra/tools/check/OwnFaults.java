package zabra.tools.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;

/**
 * The faults that a release of ZooKeeper has when a server joins. The table in docs/migration.md
 * gives the same advice.
 */
final class OwnFaults {
    private record Fault(Pattern releases, String text, String advice) {}

    private static final String LOSES_WRITE = "can lose a write if it crashes while it joins";
    private static final String REPLACE = "Do not keep this version longer than you must.";

    private static final List<Fault> FAULTS =
            List.of(
                    new Fault(Pattern.compile("3\\.5\\.[5-9]|3\\.6\\.[0-2]"), LOSES_WRITE, REPLACE),
                    new Fault(
                            Pattern.compile(
                                    "3\\.5\\.10|3\\.6\\.[34]|3\\.[78]\\.\\d+|3\\.9\\.[0-2]"),
                            LOSES_WRITE
                                    + ", and may need several attempts to join a busy ZooKeeper"
                                    + " leader",
                            REPLACE
                                    + " If such a server stays out, pause the writes until it"
                                    + " serves."),
                    new Fault(
                            Pattern.compile("3\\.9\\.3"),
                            "can leave writes out of the history that it sends as a leader",
                            REPLACE));

    private OwnFaults() {}

    /** Empty if no such fault is known. */
    static Optional<Finding> of(String version) {
        return FAULTS.stream()
                .filter(fault -> fault.releases.matcher(version).matches())
                .findFirst()
                .map(fault ->
                        FindingKind.ZOOKEEPER_FAULTS.found(
                                "ZooKeeper " + version + " " + fault.text + ".", fault.advice));
    }
}
