package zabra.bench.canary;

import zabra.bench.canary.Probe.Action;
import zabra.protocol.Paths;

/** Makes the requests of a run. No two writes have the same data, and no two tickets one name. */
final class Probes {
    /** The znode that the canary writes. Its children are the tickets for the lock. */
    final String znode;

    /** Differs from all other runs of this canary. */
    final String run;

    private long serial;

    Probes(String znode, String run) {
        this.znode = znode;
        this.run = run;
    }

    Probe of(Action action) {
        return of(action, znode);
    }

    Probe of(Action action, String path) {
        serial++;
        return new Probe(action, serial, path, action == Action.SET ? run + " " + serial : "");
    }

    /** The server appends the sequence number to {@code RUN-SESSION-SERIAL-}. */
    Probe ticket(int session) {
        return of(Action.TAKE, Paths.child(znode, run + "-" + session + "-" + (serial + 1) + "-"));
    }
}
