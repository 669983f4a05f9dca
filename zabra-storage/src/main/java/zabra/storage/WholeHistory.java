package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.storage.OlderSeries.File;
import zabra.storage.StorageNames.Named;

/**
 * The files of a server together with its {@linkplain OlderSeries older series}, at one moment. It
 * knows only the names of the files.
 *
 * <p>Invariant: it shows no transaction that the ensemble may have dropped. So a series ends at its
 * own end, and at the end of each later series. A series is hidden if the snapshot that replaced
 * the series is gone, because ZooKeeper may have installed another history since.
 */
final class WholeHistory {
    /**
     * A file of a series that readers see.
     *
     * @param last the last transaction of a log that readers see; {@link Long#MAX_VALUE} for all
     * @param neededBefore a tree from this zxid on does not need the file
     */
    record Shown(File file, long last, long neededBefore) {}

    /** The present files, or one series, with the oldest snapshot after which its log is whole. */
    record Part(Named snapshot, long last) {}

    private final List<File> stored;
    private final List<String> snapshotNames;
    private final Map<String, Shown> shown = new HashMap<>();

    /** For each series that counts: a tree from this zxid on needs none of its files. */
    private final Map<OlderSeries, Long> neededBefore = new HashMap<>();

    private final List<Part> parts = new ArrayList<>();

    WholeHistory(Disk snapshots, Disk logs) throws IOException {
        snapshotNames = snapshots.list();
        List<String> logNames = logs.equals(snapshots) ? snapshotNames : logs.list();
        stored =
                Stream.concat(
                                OlderSeries.files(snapshotNames).stream()
                                        .filter(file -> !file.isLog() && !file.isMark()),
                                OlderSeries.files(logNames).stream().filter(File::isLog))
                        .toList();
        List<Named> later = StorageNames.snapshots(snapshotNames);
        oldestFollowed(later, StorageNames.logs(logNames))
                .ifPresent(oldest -> parts.add(new Part(oldest, Long.MAX_VALUE)));
        long last = Long.MAX_VALUE;
        long next = Long.MAX_VALUE;
        for (OlderSeries series : newestFirst()) {
            if (later.stream().noneMatch(snapshot -> snapshot.zxid() == series.next())) {
                break;
            }
            last = Math.min(last, series.end().zxid());
            next = Math.min(next, series.next());
            neededBefore.put(series, next);
            later = show(series, last, next);
        }
    }

    private List<OlderSeries> newestFirst() {
        return stored.stream()
                .map(File::series)
                .distinct()
                .sorted(Comparator.comparingLong(OlderSeries::number).reversed())
                .toList();
    }

    /** Returns all snapshots of the series. */
    private List<Named> show(OlderSeries series, long last, long next) {
        List<String> names =
                stored.stream()
                        .filter(file -> file.series().equals(series))
                        .map(File::name)
                        .toList();
        List<Named> snapshots = StorageNames.snapshots(names);
        List<Named> logs =
                StorageNames.logs(names).stream().filter(log -> log.zxid() <= last).toList();
        for (Named each : snapshots) {
            if (each.zxid() <= last && each.zxid() < next) {
                show(new Shown(new File(series, each.name()), Long.MAX_VALUE, each.zxid() + 1));
            }
        }
        oldestFollowed(snapshots, logs)
                .filter(oldest -> oldest.zxid() < last && !logs.isEmpty())
                .ifPresent(oldest -> parts.add(new Part(oldest, last)));
        boolean isWhole = series.end().isLast() && last == series.end().zxid();
        long cut = isWhole ? Long.MAX_VALUE : last;
        long end = last;
        for (Named each : logs.reversed()) {
            show(new Shown(new File(series, each.name()), cut, end));
            cut = Long.MAX_VALUE;
            end = each.zxid() - 1;
        }
        return snapshots;
    }

    /** A script may have deleted old logs, and left their snapshots. */
    private static Optional<Named> oldestFollowed(List<Named> newestFirst, List<Named> logs) {
        long firstLog = logs.isEmpty() ? Long.MAX_VALUE : logs.getFirst().zxid();
        Optional<Named> oldest = newestFirst.stream().findFirst();
        for (Named snapshot : newestFirst) {
            if (snapshot.zxid() < firstLog) {
                return LogFormat.follows(snapshot.zxid(), firstLog)
                        ? Optional.of(snapshot)
                        : oldest;
            }
            oldest = Optional.of(snapshot);
        }
        return oldest;
    }

    private void show(Shown file) {
        shown.putIfAbsent(file.file.name(), file);
    }

    /** The file of a series that readers see under this name. */
    Optional<Shown> shown(String name) {
        return Optional.ofNullable(shown.get(name));
    }

    /** The names under which readers see the logs, or the snapshots, of the series. */
    Stream<String> shownNames(boolean logs) {
        return shown.keySet().stream().filter(name -> StorageNames.looksLikeLog(name) == logs);
    }

    /** All snapshots that readers see, the newest first. */
    List<Named> snapshots() {
        return StorageNames.snapshots(
                Stream.concat(snapshotNames.stream(), shownNames(false)).distinct().toList());
    }

    /** Whether a series that counts was replaced by the state of this zxid. */
    boolean isReceived(long state) {
        return neededBefore.keySet().stream().anyMatch(series -> series.next() == state);
    }

    /** The newest first. */
    List<Part> parts() {
        return parts;
    }

    /** All files of the series, also those that readers do not see. */
    List<File> files() {
        return stored;
    }

    /**
     * The files of the series that no tree from this snapshot on needs, the oldest series first.
     */
    List<File> before(long snapshot) {
        // During an installation, the series lack the state that follows them.
        if (snapshot < 0 || snapshotNames.stream().anyMatch(StorageNames::isReceived)) {
            return List.of();
        }
        return stored.stream()
                .filter(file -> neededBefore(file) <= snapshot)
                .sorted(Comparator.comparingLong(file -> file.series().number()))
                .toList();
    }

    private long neededBefore(File file) {
        return shown(file.name())
                .filter(seen -> seen.file.equals(file))
                .map(Shown::neededBefore)
                .orElse(neededBefore.getOrDefault(file.series(), 0L));
    }
}
