package zabra.server.console;

import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.server.data.history.Change;
import zabra.server.data.history.ShellLine;

/**
 * Writes the command that takes back a change of a history. The command names the directories,
 * because a server may have no zoo.cfg, or a flag may replace a line of that file.
 */
record UndoCommands(DataDirs dirs) {
    /** An undo never writes an ephemeral, and knows no value in the middle of a multi. */
    Optional<String> forChange(String path, HistoryRow row) {
        boolean deletes = row.kind() == Change.Kind.DELETE;
        if (row.before() == null || row.ephemeral() || (row.index() > 0 && !deletes)) {
            return Optional.empty();
        }
        String zxid = Zxid.toString(row.zxid());
        ShellLine line = new ShellLine("undo").add(path, dirs.data().toAbsolutePath());
        if (!dirs.log().equals(dirs.data())) {
            line.add("--log", dirs.log().toAbsolutePath());
        }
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
