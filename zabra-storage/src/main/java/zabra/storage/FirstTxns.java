package zabra.storage;

import java.util.List;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Judges whether a log that stands beside no snapshot is the whole history. ZooKeeper 3.4 wrote its
 * first snapshot only after many transactions, so its logs often are.
 *
 * <p>Nothing can come before transaction 1. The first transaction of epoch 1 begins an ensemble,
 * and could only follow what a server did alone before: then the first znode below the root would
 * say that it is not the first. Of a server that stood alone before, only changes of the root
 * itself and below {@code /zookeeper} could be missed.
 */
final class FirstTxns {
    private static final long FIRST = 1;
    private static final long FIRST_OF_AN_ENSEMBLE = Zxid.of(1, 1);

    private boolean begun;
    private boolean possible;
    private boolean whole;

    /** Takes the transactions in order, from the first one in the log on. */
    void add(LoggedTxn txn) {
        long zxid = txn.zxid();
        if (!begun) {
            begun = true;
            whole = zxid == FIRST;
            possible = whole || zxid == FIRST_OF_AN_ENSEMBLE;
        }
        if (possible && !whole) {
            look(txn.txn());
        }
    }

    private void look(Txn txn) {
        switch (txn) {
            case Txn.Create create -> child(create.path(), create.parentCversion());
            case Txn.CreateContainer create -> child(create.path(), create.parentCversion());
            case Txn.CreateTtl create -> child(create.path(), create.parentCversion());
            case Txn.Multi multi when !multi.isFailed() -> each(multi.parts());
            case Txn.Delete _,
                    Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failed _,
                    Txn.Multi _ -> {
                // It does not count children.
            }
        }
    }

    private void each(List<Txn> parts) {
        for (Txn part : parts) {
            if (possible && !whole) {
                look(part);
            }
        }
    }

    private void child(String path, int number) {
        if (path.lastIndexOf('/') == 0) {
            whole = number == 1;
            possible = whole;
        }
    }

    /** Whether something before them is missing, or may be for all that they say. */
    boolean isImpossible() {
        return begun && !possible;
    }

    /** Whether they have shown that nothing was before them; true where there are none. */
    boolean isWhole() {
        return whole || !begun;
    }
}
