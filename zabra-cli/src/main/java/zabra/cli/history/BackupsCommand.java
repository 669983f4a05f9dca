package zabra.cli.history;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.protocol.Printable;
import zabra.protocol.text.DurationText;
import zabra.protocol.text.Sizes;
import zabra.tools.backup.Inventory;
import zabra.tools.backup.Inventory.Entry;
import zabra.tools.backup.Inventory.Place;
import zabra.tools.backup.PieceStore;
import zabra.tools.history.Point;
import zabra.tools.history.Source;

/** Lists what the store of a continuous backup holds. */
@Command(
        name = "backups",
        description = {
            "Lists the backups in a store.",
            "",
            "It shows each directory of the store, the moments that it covers, its size and its"
                    + " age. It reads no snapshot and checks no content: zabra verify does that."
        },
        footer = {
            "",
            "Examples:",
            "  zabra backups s3://backups/zabra",
            "  zabra backups /mnt/backups/zabra --max-age 15m"
        })
public final class BackupsCommand extends Subcommand {
    @Parameters(
            paramLabel = "STORE",
            converter = PlaceConverter.class,
            description = "A directory, or s3://BUCKET/PREFIX.")
    private String place;

    @Mixin private KeyOptions key;
    @Mixin private MaxAge maxAge;

    private Instant start;

    @Override
    protected int run() throws IOException {
        start = Instant.now();
        PieceStore store = Source.store(place, key.keys(), report::note);
        Inventory inventory = Inventory.of(store);
        List<Inventory.History> histories = inventory.histories();
        if (histories.isEmpty() && inventory.unsorted().isEmpty()) {
            throw new IOException(place + " holds no continuous backup");
        }
        for (int number = 1; number <= histories.size(); number++) {
            String cluster = histories.get(number - 1).cluster();
            heading(
                    (histories.size() == 1 ? "Backup" : "History " + number)
                            + (cluster.isEmpty() ? "" : ", of cluster " + cluster));
            for (Entry series : histories.get(number - 1).series()) {
                print(store, series, number, cluster);
            }
        }
        Map<Boolean, List<Entry>> readable =
                inventory.unsorted().stream()
                        .collect(Collectors.partitioningBy(one -> store.keys().opens(one.keyId())));
        printUnsorted(store, "Encrypted. Give the key to see more", readable.get(false));
        printUnsorted(store, "Empty, unusable or unreadable", readable.get(true));
        warnOfHistories(histories);
        store.unreadable()
                .values()
                .forEach(reason -> report.warn("the list may be incomplete: " + reason));
        return isFresh(inventory, store) && store.unreadable().isEmpty() ? 0 : 1;
    }

    private void printUnsorted(PieceStore store, String heading, List<Entry> all) {
        if (!all.isEmpty()) {
            heading(heading);
        }
        all.forEach(series -> print(store, series, null, ""));
    }

    private void heading(String text) {
        if (!report.isJson()) {
            report.say(Printable.line(text));
        }
    }

    private void warnOfHistories(List<Inventory.History> histories) {
        if (histories.size() < 2) {
            return;
        }
        boolean certain =
                histories.stream().flatMap(all -> all.series().stream()).allMatch(Entry::hasOrigin);
        report.warn(
                certain
                        ? "the store holds different histories, so a restore needs the name of one"
                                + " directory"
                        : "only the snapshots of Zabra 0.2.0 show whether these are different"
                                + " histories. 'zabra verify' reads them");
    }

    /**
     * Servers that have lost their data must not hide that the real history is stale. With a key,
     * only encrypted series count.
     */
    private boolean isFresh(Inventory inventory, PieceStore store) {
        List<Inventory.History> histories = inventory.histories();
        boolean locked =
                inventory.unsorted().stream().anyMatch(one -> !store.keys().opens(one.keyId()));
        if (histories.size() < 2) {
            List<Entry> all = new ArrayList<>();
            histories.forEach(history -> all.addAll(history.series()));
            if (histories.isEmpty() || locked) {
                all.addAll(inventory.unsorted());
            }
            return maxAge.check(place, times(all, store), start, report);
        }
        boolean fresh = true;
        for (int number = 1; number <= histories.size(); number++) {
            fresh &=
                    maxAge.check(
                            "History " + number + " of " + place,
                            times(histories.get(number - 1).series(), store),
                            start,
                            report);
        }
        return fresh;
    }

    private static List<Instant> times(List<Entry> all, PieceStore store) {
        return all.stream()
                .filter(series -> store.keys().isEmpty() || !series.keyId().isEmpty())
                .flatMap(series -> series.completeAt().stream())
                .toList();
    }

    private void print(PieceStore store, Entry series, Integer history, String cluster) {
        String source = store.describe(series.name());
        report.result(
                () ->
                        new JsonObject()
                                .put("source", source)
                                .put("history", history)
                                .put("cluster", cluster.isEmpty() ? null : cluster)
                                .put(
                                        "first",
                                        series.first()
                                                .map(at -> point(at.place()).json())
                                                .orElse(null))
                                .put("last", series.last().map(at -> point(at).json()).orElse(null))
                                .put("mayBeginEarlier", mayBeginEarlier(series))
                                .put("completeAt", series.completeAt().orElse(null))
                                .put(
                                        "ageSeconds",
                                        series.completeAt()
                                                .map(time -> MaxAge.since(time, start).toSeconds())
                                                .orElse(null))
                                .put("snapshots", series.snapshots())
                                .put("objects", series.objects())
                                .put("bytes", series.bytes())
                                .put("key", series.keyId().isEmpty() ? null : series.keyId())
                                .put(
                                        "problem",
                                        series.problem().isEmpty() ? null : series.problem()),
                () -> "  " + source + text(series));
    }

    private String text(Entry series) {
        return "\n    covers:  "
                + (mayBeginEarlier(series) ? "at least " : "")
                + series.first()
                        .map(first ->
                                point(first.place()) + " to " + point(series.last().orElseThrow()))
                        .orElse("not its end")
                + "\n    age:     "
                + series.completeAt()
                        .map(time -> DurationText.compact(MaxAge.since(time, start).toMillis()))
                        .orElse("unknown")
                + "\n    size:    "
                + Sizes.text(series.bytes())
                + "; objects: "
                + series.objects()
                + "; snapshots: "
                + series.snapshots()
                + "\n    key:     "
                + (series.keyId().isEmpty() ? "none" : series.keyId())
                + (series.problem().isEmpty() ? "" : "\n    problem: " + series.problem());
    }

    private static boolean mayBeginEarlier(Entry series) {
        return series.first().filter(Inventory.Start::mayBeEarlier).isPresent();
    }

    private static Point point(Place place) {
        return new Point(place.zxid(), place.timeMillis());
    }
}
