package zabra.tools.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import zabra.admin.reports.NextFlags;
import zabra.server.serving.start.ProcessFlags;
import zabra.server.serving.start.ProgramFiles;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.DataLocation;

/**
 * Tells the running server what the check has found on its machine. The server runs no shell and no
 * second JVM, so its status depends on this result.
 */
final class CheckResult {
    private final Path file;

    /** Whether the check has read other settings than the server would read. */
    private final boolean isDraft;

    private final NextFlags flags;
    private final ProgramFiles program;

    /**
     * Takes the checksums of the environment files. Call it first, because somebody may change a
     * file while the check reads the data.
     *
     * @param program the state of the jars before the check has read them
     */
    CheckResult(Path file, List<String> overrides, ProgramFiles program) {
        this.program = program;
        this.file = file;
        flags = ProcessFlags.ofThisProcess(Optional.of(besideEnvironment(file)));
        isDraft =
                !overrides.isEmpty()
                        || !flags.files()
                                .equals(ProcessFlags.ofThisProcess(Optional.of(file)).files());
    }

    /** A path in the directory whose environment files the script has read. */
    private static Path besideEnvironment(Path file) {
        String directory = System.getenv().getOrDefault("ZOOCFGDIR", "");
        return directory.isEmpty() ? file : Path.of(directory, "zoo.cfg");
    }

    /**
     * @param blockers the ids of the blocking findings
     * @return what the user should do if the server still reports that no check has passed. Empty
     *     if this check has failed, because the report then names the cause
     */
    Optional<String> tell(DataLocation server, List<String> blockers) {
        NextFlags told =
                blockers.isEmpty() && program.equals(ProgramFiles.read()) ? flags : NextFlags.NONE;
        String advice;
        try {
            if (!isDraft) {
                LocalTarget.forLook(server)
                        .noteFlags(
                                told.with(
                                        new NextFlags.Result(
                                                file.toAbsolutePath().toString(), blockers)));
            }
            advice =
                    "The server has not taken the result of this check. Its files have changed"
                            + " during the check, or the check has read other files. Give the"
                            + " server's own zoo.cfg, without --set and without another ZOOCFGDIR.";
        } catch (IOException e) {
            advice = "This check cannot tell the server its result: " + e.getMessage() + ".";
        }
        return Optional.of(advice).filter(_ -> blockers.isEmpty());
    }
}
