package zabra.bench.canary;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import zabra.bench.load.LatencySummary;

/**
 * Notes which product each server runs, and counts apart for each product. All times in which the
 * servers ran the same product form one period.
 */
final class Periods {
    private static final String UNKNOWN = "unknown product";
    private static final String MIXED = "mixed";

    /** Stands for the products beyond the limits. */
    private static final String OTHERS = "other versions";

    /**
     * The time before the first answer counts for the product in that answer, if the answer comes
     * within this time. After a longer silence, somebody may have replaced the product.
     */
    private static final long FIRST_ANSWER_MICROS = 600_000_000;

    private static final int PERIODS_MAX = 12;
    private static final int CHANGES_MAX = 64;
    private static final int PRODUCT_CHARACTERS_MAX = 40;

    /** The counts of one period. */
    static final class Period {
        final Histogram writes;
        Downtime ensemble;
        Downtime application;
        long expiredSessions;
        long broken;
        private String product;
        private long watchedMillis;

        private Period(History.Stored past) {
            product = past.product();
            watchedMillis = past.watchedMillis();
            ensemble = past.ensemble();
            application = past.application();
            expiredSessions = past.expiredSessions();
            broken = past.broken();
            writes = Latencies.decode(past.writes());
        }
    }

    private final List<String> servers;
    private final AwakeClock clock;
    private final Consumer<Event> events;
    private final Map<String, String> products = new TreeMap<>();
    private final List<History.Change> changes;
    private final List<Period> periods = new ArrayList<>();
    private Period present;
    private long countedMillis;

    Periods(History.Products past, List<String> servers, AwakeClock clock, Consumer<Event> events) {
        this.servers = servers;
        this.clock = clock;
        this.events = events;
        past.servers().stream()
                .filter(each -> servers.contains(each.server()))
                .forEach(each -> products.put(each.server(), each.product()));
        past.periods().forEach(each -> periods.add(new Period(each)));
        changes = new ArrayList<>(past.changes());
        if (changes.isEmpty()) {
            changes.add(new History.Change(0, UNKNOWN));
        }
        present = period(changes.getLast().product());
        countedMillis = clock.awakeMicros() / 1_000;
    }

    Period present() {
        return present;
    }

    private Period period(String product) {
        for (Period each : periods) {
            if (each.product.equals(product)) {
                return each;
            }
        }
        if (periods.size() >= PERIODS_MAX && !product.equals(OTHERS)) {
            return period(OTHERS);
        }
        periods.add(
                new Period(new History.Stored(product, 0, Downtime.NONE, Downtime.NONE, 0, 0, "")));
        return periods.getLast();
    }

    /**
     * @param told in the order of the servers; empty for a server that has not told its product
     */
    void onAnswers(List<String> told) {
        for (int i = 0; i < servers.size(); i++) {
            String product = told.get(i);
            product = product.substring(0, Math.min(product.length(), PRODUCT_CHARACTERS_MAX));
            if (!product.isEmpty() && !product.equals(products.put(servers.get(i), product))) {
                events.accept(new Event.Runs(clock.wallMillis(), servers.get(i), product));
            }
        }
        List<String> distinct = products.values().stream().distinct().toList();
        if (!distinct.isEmpty()) {
            enter(distinct.size() == 1 ? distinct.getFirst() : MIXED);
        }
    }

    private void enter(String product) {
        if (present.product.equals(UNKNOWN) && clock.elapsedMicros() < FIRST_ANSWER_MICROS) {
            present.product = product;
            changes.set(0, new History.Change(0, product));
        } else if (period(product) != present) {
            countTime();
            present = period(product);
            changes.add(new History.Change(clock.elapsedMicros() / 1_000, present.product));
        }
        if (changes.size() > CHANGES_MAX) {
            changes.remove(1);
            changes.set(0, new History.Change(0, OTHERS));
        }
    }

    private void countTime() {
        long nowMillis = clock.awakeMicros() / 1_000;
        present.watchedMillis += nowMillis - countedMillis;
        countedMillis = nowMillis;
    }

    List<History.Running> running() {
        return products.entrySet().stream()
                .map(each -> new History.Running(each.getKey(), each.getValue()))
                .toList();
    }

    /** The arguments are the lengths of the outages that go on, or 0. */
    List<Summary.Period> summary(long ensembleMillis, long applicationMillis) {
        countTime();
        return periods.stream()
                .map(each ->
                        new Summary.Period(
                                each.product,
                                each.watchedMillis,
                                each.ensemble.plus(each == present ? ensembleMillis : 0),
                                each.application.plus(each == present ? applicationMillis : 0),
                                each.expiredSessions,
                                each.broken,
                                LatencySummary.of(each.writes)))
                .toList();
    }

    /**
     * @param summary the present result of {@link #summary}
     */
    History.Products stored(List<Summary.Period> summary) {
        List<History.Stored> stored = new ArrayList<>();
        for (Summary.Period each : summary) {
            stored.add(
                    new History.Stored(
                            each.product(),
                            each.watchedMillis(),
                            each.ensemble(),
                            each.application(),
                            each.expiredSessions(),
                            each.broken(),
                            Latencies.encode(periods.get(stored.size()).writes)));
        }
        return new History.Products(running(), List.copyOf(changes), stored);
    }
}
