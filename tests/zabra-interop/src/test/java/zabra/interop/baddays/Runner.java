package zabra.interop.baddays;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Runs the cells that the results do not decide yet, and repeats those in which ZooKeeper does
 * better on fresh servers.
 */
final class Runner {
    /** A run that could not take place does not count, so a cell may need a third. */
    private static final int MOST_RUNS = 3;

    private final Results results;
    private final String build;
    private final boolean again;

    /**
     * @param build the name of Zabra's build. Of another build's rows, only ZooKeeper's half is
     *     kept
     * @param again whether to ignore what the results have
     */
    Runner(Results results, String build, boolean again) {
        this.results = results;
        this.build = build;
        this.again = again;
    }

    /** Runs so many cells at a time, with all files below the directory. */
    void run(List<Case> cells, int lanes, Path directory) throws Exception {
        Map<Case.Setup, List<Case>> bySetup =
                cells.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Case::setup, LinkedHashMap::new, Collectors.toList()));
        Queue<List<Case>> groups =
                new ConcurrentLinkedQueue<>(
                        bySetup.values().stream()
                                .sorted(Comparator.comparingInt(group -> -group.size()))
                                .toList());
        try (Supplies supplies = new Supplies(directory.resolve("supplies"));
                ExecutorService threads = Executors.newCachedThreadPool()) {
            Callable<Void> work =
                    () -> {
                        try (Lane lane = new Lane(directory, supplies)) {
                            for (List<Case> group = groups.poll();
                                    group != null;
                                    group = groups.poll()) {
                                for (Case cell : group) {
                                    decide(lane, cell);
                                }
                            }
                        }
                        return null;
                    };
            for (Future<Void> lane : threads.invokeAll(Collections.nCopies(lanes, work))) {
                lane.get();
            }
        }
    }

    private void decide(Lane lane, Case cell) throws Exception {
        Optional<Row> stored = results.of(cell).filter(_ -> !again);
        Optional<Row> own = stored.filter(row -> row.build().equals(build));
        if (own.isPresent() && own.get().decided(Explanation.ALL)) {
            return;
        }
        List<Attempt> attempts = new ArrayList<>(own.map(Row::attempts).orElse(List.of()));
        attempts.removeIf(attempt -> !attempt.ran());
        Optional<Outcome> known =
                stored.filter(_ -> own.isEmpty())
                        .map(row -> row.last().zookeeper())
                        .filter(Outcome::ran);
        Row row;
        do {
            if (!attempts.isEmpty()) {
                // A repeat starts fresh servers, because warm servers can hide the first loss.
                lane.discardServers();
            }
            attempts.add(lane.run(cell, attempts.isEmpty() ? known : Optional.empty()));
            row =
                    new Row(
                            cell.title(),
                            build,
                            LocalDate.now(ZoneOffset.UTC).toString(),
                            List.copyOf(attempts));
            results.put(row);
            System.out.println(
                    Table.lines(row).getLast()
                            + row.last().zabra().error()
                            + row.last().zookeeper().error());
        } while (!row.decided(Explanation.ALL) && attempts.size() < MOST_RUNS);
    }
}
