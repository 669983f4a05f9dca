package zabra.tools.history;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import zabra.storage.SnapshotReader;
import zabra.tools.data.InputFile;
import zabra.tools.keys.BackupKeys;

/** What a file is, by its first bytes. */
public enum FileKind {
    LOG,
    SNAPSHOT,
    BACKUP,
    OTHER;

    public static FileKind of(byte[] head) {
        return switch (new String(head, StandardCharsets.ISO_8859_1)) {
            case "ZKLG" -> LOG;
            case "ZKSN" -> SNAPSHOT;
            case "PK\3\4", BackupKeys.MAGIC, BackupKeys.ARMOR_MAGIC -> BACKUP;
            default -> SnapshotReader.extension(head).isEmpty() ? OTHER : SNAPSHOT;
        };
    }

    public static byte[] head(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return InputFile.head(in);
        }
    }
}
