package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Subcommand;
import zabra.tools.history.Source;
import zabra.tools.history.Verification;

/** Checks that a backup can be restored. */
@Command(
        name = "verify",
        description = {
            "Checks a backup or a data directory.",
            "",
            "It says which moments the source covers. It reads every snapshot and the log, builds"
                + " the last tree, and compares its digest. The exit code is 0 only if nothing is"
                + " damaged or missing."
        },
        footer = {"", "Example:", "  zabra verify s3://backups/zabra --max-age 15m"})
public final class VerifyCommand extends Subcommand {
    @Parameters(
            paramLabel = "SOURCE",
            converter = PlaceConverter.class,
            description = SourceOptions.FORMS)
    private String place;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The dataLogDir, if the source is a dataDir.")
    private Path log;

    @Mixin private KeyOptions key;
    @Mixin private MaxAge maxAge;

    @Override
    protected int run() throws IOException {
        Instant start = Instant.now();
        try (Source source =
                Source.open(place, log, SourceOptions.scratch(), key.keys(), report::note)) {
            source.leftOut()
                    .forEach(name ->
                            report.warn(
                                    name
                                            + " is not encrypted, so it is not checked. Name it"
                                            + " with --no-key"));
            List<Verification> results = Verification.of(source, report::progress);
            results.forEach(result -> report.result(result::json, result::text));
            boolean fresh =
                    maxAge.check(
                            place,
                            results.stream()
                                    .flatMap(result -> result.completeAt().stream())
                                    .toList(),
                            start,
                            report);
            return fresh && results.stream().allMatch(Verification::isGood) ? 0 : 1;
        }
    }
}
