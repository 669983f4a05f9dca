package zabra.tools.subtree;

import java.io.IOException;
import java.util.Optional;
import zabra.admin.export.Node;
import zabra.protocol.Zxid;

/**
 * Notices that the files of an undo end too early, as those of a backup or of a server that has
 * stopped. A busy application is always ahead of the files, so its ordinary work does not count.
 */
final class FilesEnd {
    private final TakeBack.Past past;
    private final String end;

    /** The first znode that the mistake took, and that only the ensemble has again. */
    private String returned;

    FilesEnd(TakeBack.Past past) {
        this.past = past;
        end = Zxid.toString(past.changes().end());
    }

    /** Fails if the mistake may have gone on after the files end. {@code live} may be null. */
    void compare(ZnodeHistory history, Node live) throws IOException {
        if (live == null
                && history.logged != null
                && history.logged.kind() == Node.Kind.PERSISTENT
                && !past.mistake().isConsumed().test(history.path)
                && !past.hasChosenEnd()) {
            throw new IOException(
                    "the files end at "
                            + end
                            + ", and do not show that "
                            + history.path
                            + " was deleted. So they may lack a part of the accident. Nothing was"
                            + " changed. If somebody is still deleting, stop that and run the"
                            + " command again. Otherwise give newer files with --from, or take back"
                            + " only this part with --until "
                            + end);
        }
        if (returned == null
                && live != null
                && !live.isEphemeral()
                && history.touched
                && history.logged == null) {
            returned = history.path;
        }
    }

    Optional<String> warning() {
        return Optional.ofNullable(returned)
                .map(path ->
                        "the files end at "
                                + end
                                + ", before "
                                + path
                                + " was created again. If an earlier undo did that, what the"
                                + " application has deleted since comes back again. A running"
                                + " server's own files avoid that");
    }
}
