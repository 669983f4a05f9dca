package zabra.interop.baddays;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import zabra.interop.server.ServerKind;

/**
 * Runs cells one after the other, both products side by side. It keeps healthy ensembles for the
 * next cell.
 */
final class Lane implements AutoCloseable {
    /** The logs of an ensemble grow with each cell, and a restart reads them. */
    private static final int CELLS_PER_SITE = 4;

    private final Supplies supplies;
    private final Path directory;
    private final Half zookeeper = new Half(ServerKind.REFERENCE);
    private final Half zabra = new Half(ServerKind.ZABRA);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Lane(Path directory, Supplies supplies) {
        this.directory = directory;
        this.supplies = supplies;
    }

    /** Runs the cell. If ZooKeeper's outcome is known, only Zabra runs. */
    Attempt run(Case cell, Optional<Outcome> known)
            throws InterruptedException, ExecutionException {
        List<Half> halves = known.isPresent() ? List.of(zabra) : List.of(zabra, zookeeper);
        // No harm begins while the other product's servers still start.
        threads.invokeAll(
                halves.stream().map(half -> Executors.callable(() -> half.prepare(cell))).toList());
        List<Future<Outcome>> outcomes =
                threads.invokeAll(
                        halves.stream()
                                .<Callable<Outcome>>map(half -> () -> half.run(cell))
                                .toList());
        return new Attempt(
                known.isPresent() ? known.get() : outcomes.getLast().get(),
                outcomes.getFirst().get());
    }

    /** Ends both ensembles, so that the next run starts fresh servers. */
    void discardServers() {
        zookeeper.discard();
        zabra.discard();
    }

    @Override
    public void close() {
        threads.close();
        discardServers();
    }

    /** The ensemble of one product. */
    private final class Half {
        private final ServerKind product;
        private Site site;
        private Case.Setup setup;
        private Path home;
        private int cells;
        private Throwable failedStart;

        Half(ServerKind product) {
            this.product = product;
        }

        void prepare(Case cell) {
            try {
                if (site == null || !cell.setup().equals(setup) || !site.revive()) {
                    discard();
                    setup = cell.setup();
                    cells = 0;
                    home =
                            Files.createTempDirectory(
                                    Files.createDirectories(directory), Cell.word(product) + "-");
                    site = new Site(home, product, setup, supplies);
                }
            } catch (Exception | AssertionError e) {
                discard();
                failedStart = e;
            }
        }

        Outcome run(Case cell) {
            if (site == null) {
                return Outcome.failed(failedStart);
            }
            System.out.printf(
                    "%tT %s: logs in %s%n", System.currentTimeMillis(), cell.title(), home);
            Outcome outcome;
            try {
                outcome = cell.run(site);
            } catch (Exception | AssertionError e) {
                outcome = Outcome.failed(e);
            }
            if (!outcome.recovered() || setup.isForOneCase() || ++cells == CELLS_PER_SITE) {
                discard();
            }
            return outcome;
        }

        void discard() {
            if (site != null) {
                site.close();
                site = null;
            }
        }
    }
}
