package zabra.tools.subtree;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.admin.export.Node;
import zabra.protocol.Zxid;
import zabra.tools.history.MissingLogException;

/**
 * Notices that the files of an undo end too early, as those of a backup or of a server that has
 * stopped, or that a gap in their log hides a change. A busy application is always ahead of the
 * files, so its ordinary work does not count.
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
        if (history.deletedInGap && mayBeAccident(history.path)) {
            throw new MissingLogException(
                    String.join("; ", past.changes().changedGaps())
                            + ". Somebody has deleted "
                            + history.path
                            + " there, so these files may lack a part of the accident. Nothing was"
                            + " changed. Run the command on a server that has that part, or take"
                            + " back only the listed deletes with --until "
                            + end);
        }
        if (live == null
                && history.logged != null
                && history.logged.kind() == Node.Kind.PERSISTENT
                && mayBeAccident(history.path)) {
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

    private boolean mayBeAccident(String deleted) {
        return !past.mistake().isConsumed().test(deleted) && !past.hasChosenEnd();
    }

    List<String> warnings() {
        Stream<String> ofGaps =
                past.changes().changedGaps().stream()
                        .map(gap ->
                                gap
                                        + ". The changes there count as those of other sessions. If"
                                        + " somebody ran this undo in the gap, the jobs that were"
                                        + " finished since then return again");
        return Stream.concat(ofGaps, ofEnd().stream()).toList();
    }

    private Optional<String> ofEnd() {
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
