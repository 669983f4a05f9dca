package zabra.server.console;

import java.nio.file.Path;
import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.data.history.Change;
import zabra.server.data.history.ShellLine;

/**
 * Writes the command that takes back a change of a history.
 *
 * @param place tells the command this server's files, from any directory
 */
record UndoCommands(Path place) {
    /** A flag or a variable may have replaced the dataDir of the zoo.cfg. */
    static UndoCommands of(ServerConfig config) {
        DataDirs dirs = config.dirs();
        boolean hasOwnLogDir = !dirs.logFiles().equals(dirs.snapshotFiles());
        return new UndoCommands(
                config.origin()
                        .file()
                        .filter(_ -> hasOwnLogDir && config.origin().isRepeatable())
                        .orElse(dirs.data())
                        .toAbsolutePath());
    }

    /** An undo never writes an ephemeral, and knows no value in the middle of a multi. */
    Optional<String> forChange(String path, HistoryRow row) {
        boolean deletes = row.kind() == Change.Kind.DELETE;
        if (row.before() == null || row.ephemeral() || (row.index() > 0 && !deletes)) {
            return Optional.empty();
        }
        String zxid = Zxid.toString(row.zxid());
        ShellLine line = new ShellLine("undo").add(path, place);
        if (!deletes) {
            String part = row.kind() == Change.Kind.ACL ? "acl" : "data";
            line.add("--at", "before:" + zxid, "--only", part, "--overwrite", "--values");
        } else if (row.automatic()) {
            line.add("--at", "before:" + zxid);
        } else {
            // A recursive delete takes the root last, so no moment near it has the subtree.
            line.add("--until", zxid);
        }
        return Optional.of(line.toString());
    }
}
