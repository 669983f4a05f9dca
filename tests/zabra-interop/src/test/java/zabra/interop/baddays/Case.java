package zabra.interop.baddays;

import java.util.List;
import java.util.stream.Stream;

/** What the runner does to both products. Each case has one row in one of the two tables. */
sealed interface Case permits Cell, RecurringFault {
    /**
     * What servers must be started with. Cells with equal setups can share an ensemble.
     *
     * @param recurring whether the ensemble has long limits and no observer
     */
    record Setup(
            boolean old, boolean login, boolean kerberos, boolean migration, boolean recurring) {
        int servers() {
            return recurring ? Site.VOTERS : Site.SERVERS;
        }

        /** A migration changes the product, and Zabra learns from recurring faults. */
        boolean isForOneCase() {
            return migration || recurring;
        }
    }

    static List<Case> all() {
        return Stream.<Case>concat(Cells.all().stream(), Stream.of(RecurringFault.values()))
                .toList();
    }

    /** The name in the results, by which {@code --cells} chooses. */
    String title();

    Setup setup();

    /** Throws if the harm did not take effect. */
    Outcome run(Site site) throws Exception;
}
