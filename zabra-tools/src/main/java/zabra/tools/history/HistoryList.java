package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import zabra.storage.StorageException;
import zabra.tools.backup.Histories;
import zabra.tools.backup.PieceStore;
import zabra.tools.backup.Series;
import zabra.tree.DataTree;

/** Describes the histories of a store, so that the user can choose one. */
final class HistoryList {
    private HistoryList() {}

    /** It builds the last tree of each history, to count its znodes. */
    static String text(PieceStore store, Histories histories) throws IOException {
        StringBuilder text =
                new StringBuilder(
                        store.describe("")
                                + " holds "
                                + histories.all().size()
                                + " different histories. Servers may have started without their"
                                + " data, a restore was taken back, or two ensembles share the"
                                + " store. Instead of the store, name the directory with the end"
                                + " that you want. Or stop the backup, and move the wrong"
                                + " directories away.");
        List<List<Series>> oldestFirst = new ArrayList<>(histories.all());
        oldestFirst.sort(Comparator.comparingLong(all -> oldest(all).firstTimeMillis()));
        int number = 0;
        for (List<Series> all : oldestFirst) {
            String cluster = histories.cluster(all);
            text.append("\nHistory " + ++number)
                    .append(cluster.isEmpty() ? "" : ", of cluster " + cluster)
                    .append("\n  begins: " + begin(history(store, oldest(all))))
                    .append("\n  ends:   " + end(history(store, all.getFirst())))
                    .append("\n  its end is in: " + store.describe(all.getFirst().name()));
            if (all.size() > 1) {
                text.append("\n  more of it is in: ")
                        .append(
                                all.stream()
                                        .skip(1)
                                        .map(Series::name)
                                        .collect(Collectors.joining(", ")));
            }
        }
        return text.toString();
    }

    private static Series oldest(List<Series> all) {
        return all.stream().min(Comparator.comparingLong(Series::firstTimeMillis)).orElseThrow();
    }

    private static History history(PieceStore store, Series series) throws IOException {
        return new History(store.describe(series.name()), series.history(store));
    }

    private static String begin(History history) throws IOException {
        return history.first().map(Point::toString).orElse("unknown, because files are missing");
    }

    private static String end(History history) throws IOException {
        Optional<Point> end = Optional.empty();
        try {
            end = history.find(Moment.END);
            if (end.isEmpty()) {
                return "unknown, because files are missing";
            }
            PastTree<DataTree> past =
                    new Replay(true, _ -> {}, _ -> {})
                            .load(history, end.get(), ReplayTarget.InHeap::new);
            return end.get() + ", with " + past.tree().znodeCount() + " znodes";
        } catch (StorageException e) {
            return end.map(Point::toString).orElse("unknown") + ". " + e.getMessage();
        } catch (OutOfMemoryError e) {
            // Commands such as export run with a heap that is smaller than the tree.
            return end.map(Point::toString).orElse("unknown")
                    + ", with more znodes than fit into this heap";
        }
    }
}
