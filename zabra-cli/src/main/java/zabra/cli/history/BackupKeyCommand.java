package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.keys.BackupKeys;

/** Makes and changes the key of encrypted backups. */
@Command(
        name = "backup-key",
        description = {
            "Makes a key for encrypted backups.",
            "",
            "Nobody can restore such a backup without its key. Keep a copy of the file away from"
                    + " the servers and the store."
        },
        footer = {
            "",
            "Examples:",
            "  zabra backup-key backup.key",
            "  zabra backup-key backup.key --add"
        })
public final class BackupKeyCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The file to write.")
    private Path file;

    @Option(
            names = "--add",
            description =
                    "Change the key: put a new one before those of the file. The first key"
                            + " encrypts, and all decrypt.")
    private boolean add;

    @Override
    protected int run() throws IOException {
        BackupKeys keys = add ? BackupKeys.add(file) : BackupKeys.create(file);
        report.result(
                () ->
                        new JsonObject()
                                .put("file", file)
                                .put("key", keys.id())
                                .put("keys", keys.ids()),
                () ->
                        "Wrote the key "
                                + keys.id()
                                + " to "
                                + file
                                + ". Keep a copy away from the servers and the store: nobody can"
                                + " restore without it."
                                + (add ? " Restart the backups, so that they use it." : ""));
        return 0;
    }
}
