package zabra.conventions.bad;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces files in the ways that are forbidden. */
public final class ReplacesFiles {
    private ReplacesFiles() {}

    static boolean rename(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        Files.move(from, to);
        return from.toFile().renameTo(to.toFile());
    }

    static void write(Path file) throws IOException {
        Files.writeString(file, "");
        FileChannel.open(file, StandardOpenOption.WRITE).close();
        new FileOutputStream(file.toFile()).close();
    }
}
