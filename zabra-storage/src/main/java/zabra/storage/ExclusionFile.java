package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;

/**
 * The file {@code exclusion} beside the snapshots. It has the five numbers of an {@link Exclusion}
 * in decimal. Only {@code zabra restore} writes it. Earlier exclusions are in {@code exclusion.1},
 * {@code exclusion.2} and so on.
 */
public final class ExclusionFile {
    private static final String NAME = "exclusion";
    private static final int LENGTH_MAX = 128;
    private static final Pattern TEXT =
            Pattern.compile("(\\d+) (-1|\\d+) (\\d+) (-1|\\d+) (\\d+)\n");

    private ExclusionFile() {}

    public static boolean isName(String file) {
        return file.equals(NAME) || file.startsWith(NAME + ".");
    }

    /** Empty if the file is missing or damaged. The server then votes as ZooKeeper does. */
    public static Optional<Exclusion> read(Disk snapshots) throws IOException {
        return read(snapshots, 0);
    }

    private static String name(int depth) {
        return depth == 0 ? NAME : NAME + "." + depth;
    }

    private static Optional<Exclusion> read(Disk snapshots, int depth) throws IOException {
        if (!snapshots.exists(name(depth))) {
            return Optional.empty();
        }
        try (DiskFile file = snapshots.openForRead(name(depth))) {
            byte[] bytes = DiskFileStreams.input(file).readNBytes(LENGTH_MAX);
            Matcher text = TEXT.matcher(new String(bytes, StandardCharsets.US_ASCII));
            if (!text.matches()) {
                return Optional.empty();
            }
            HistoryEnd own = end(text, 1);
            // An earlier exclusion with another end of history is from another restore.
            Optional<Exclusion> earlier =
                    read(snapshots, depth + 1).filter(each -> each.own().equals(own));
            return Optional.of(
                    new Exclusion(own, end(text, 3), Long.parseLong(text.group(5)), earlier));
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    private static HistoryEnd end(Matcher text, int group) {
        return new HistoryEnd(
                Long.parseLong(text.group(group)), Long.parseLong(text.group(group + 1)));
    }

    /** The files are durable when this returns. */
    public static void write(Disk snapshots, Exclusion exclusion) throws IOException {
        write(snapshots, exclusion, 0);
    }

    private static void write(Disk snapshots, Exclusion exclusion, int depth) throws IOException {
        if (exclusion.earlier().isPresent()) {
            write(snapshots, exclusion.earlier().get(), depth + 1);
        }
        String text =
                String.join(
                        " ",
                        text(exclusion.own()),
                        text(exclusion.after()),
                        exclusion.beforeEpoch() + "\n");
        DurableFiles.replace(snapshots, name(depth), text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String text(HistoryEnd end) {
        return end.epoch() + " " + end.zxid();
    }

    /**
     * The options for the recovery. A member whose data the command has removed had acknowledged
     * writes, so it must not vote with an empty tree.
     */
    public static RecoveryOptions restrict(RecoveryOptions options, Disk snapshots)
            throws IOException {
        boolean emptied = read(snapshots).filter(each -> each.own().zxid() < 0).isPresent();
        return emptied ? options.withoutAutocreate() : options;
    }
}
