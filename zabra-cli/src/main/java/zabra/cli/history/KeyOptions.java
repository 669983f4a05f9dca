package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import zabra.tools.data.InputFile;
import zabra.tools.keys.BackupKeys;

/**
 * The options that give the key of an encrypted backup. A group of options extends it, because it
 * cannot have a mixin.
 */
public class KeyOptions {
    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "The keys of an encrypted backup, from zabra backup-key. The default is the"
                            + " variable "
                            + BackupKeys.FILE_VARIABLE
                            + " or "
                            + BackupKeys.VARIABLE
                            + ".")
    private Path file;

    @Option(names = "--no-key", description = "Ignore ZABRA_BACKUP_KEY_FILE and ZABRA_BACKUP_KEY.")
    private boolean none;

    @Spec private CommandSpec spec;

    /** Whether the user has named a key. Its file may be absent. */
    public final boolean namesKey() {
        return file != null || (!none && BackupKeys.isNamedIn(System.getenv()));
    }

    public final BackupKeys keys() throws IOException {
        if (none && file != null) {
            throw new ParameterException(
                    spec.commandLine(), "Give only one of --key-file and --no-key");
        }
        if (none) {
            return BackupKeys.NONE;
        }
        return file == null ? BackupKeys.of(System.getenv()) : BackupKeys.read(file);
    }

    /**
     * These options as the user has given them, for a command that is printed. The name of a pipe
     * would not work again.
     */
    public final List<String> words() {
        if (none) {
            return List.of("--no-key");
        }
        return file == null
                ? List.of()
                : List.of("--key-file", InputFile.isPipe(file) ? "KEY_FILE" : file.toString());
    }
}
