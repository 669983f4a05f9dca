package zabra.cli.launcher;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.recovery.ResilientFileOutputStream;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import zabra.storage.UseLock;

/**
 * The log file of a server. The server locks the file, also after each rotation, so that a second
 * server can choose another file. Two servers would rotate each other's file, and overwrite each
 * other's lines on NFS.
 */
final class LockedLogFile extends RollingFileAppender<ILoggingEvent> {
    private boolean taken;

    @Override
    public void openFile(String name) throws IOException {
        Path path = Path.of(name);
        try {
            super.openFile(name);
        } catch (IOException e) {
            // Tests the lock by reading, because the file may belong to another user's server.
            if (Files.isRegularFile(path)) {
                try (FileChannel channel = FileChannel.open(path)) {
                    taken = UseLock.isRefused(channel, true);
                }
            }
            throw e;
        }
        // Any number of servers can write to a link to /dev/null or to a pipe.
        if (Files.isRegularFile(path)
                && getOutputStream() instanceof ResilientFileOutputStream stream) {
            taken = UseLock.isRefused(stream.getChannel(), false);
        }
    }

    /** Whether another server had the lock when this appender opened the file. */
    boolean isTaken() {
        return taken;
    }
}
