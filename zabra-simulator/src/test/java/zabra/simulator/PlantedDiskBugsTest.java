package zabra.simulator;

import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import zabra.bench.canary.Guarantee;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.simulator.machine.Tampering;
import zabra.storage.Disk;

/** The net is tested: what must be found when a server's way to its disk is broken. */
class PlantedDiskBugsTest {
    private static final String LOST = "what was synced comes back";
    private static final String STARTS = "a server starts on what its crash left";

    @Test
    void acknowledgingBeforeTheSyncIsFound() {
        found(new EarlyAcknowledgement(), 10).by(LOST).byTheCanary(Guarantee.WRITE_KEPT);
    }

    @Test
    void aSyncOfTheLogThatDoesNothingIsFound() {
        found(lying(name -> name.startsWith("log.")), 10)
                .by(LOST, STARTS)
                .byTheCanary(Guarantee.WRITE_KEPT);
    }

    @Test
    void aSyncOfSnapshotsThatDoesNothingIsFound() {
        found(lying(name -> name.startsWith("snapshot.")), 60).by(LOST, STARTS);
    }

    @Test
    void aSyncOfTheDirectoryThatDoesNothingIsFound() {
        found(lying(name -> name.isEmpty()), 10).by(LOST, STARTS);
    }

    private static BugSearch found(Tampering tampering, int seeds) {
        return new BugSearch(tampering, 1, seeds);
    }

    private static Tampering lying(Predicate<String> about) {
        return new Tampering() {
            @Override
            public Disk disk(Disk disk) {
                return new LyingDisk(disk, about);
            }
        };
    }

    /** Tells the server that all is safe as soon as it is handed to the journal. */
    static final class EarlyAcknowledgement implements Tampering {
        @Override
        public Journal journal(Journal journal, LongConsumer durable) {
            return new Journal() {
                private long last = -1;

                @Override
                public void append(Proposal txn) {
                    journal.append(txn);
                    last = txn.zxid();
                }

                @Override
                public long queuedBytes() {
                    return journal.queuedBytes();
                }

                @Override
                public void roll() {
                    journal.roll();
                }

                @Override
                public void perform(DurableStep step) {
                    journal.perform(step);
                }

                @Override
                public void flush() {
                    journal.flush();
                    if (last >= 0) {
                        durable.accept(last);
                        last = -1;
                    }
                }
            };
        }

        @Override
        public LongConsumer durable(LongConsumer durable) {
            return _ -> {};
        }
    }
}
