package zabra.peer.replica;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.load.Accounting;
import zabra.peer.load.RecentList;
import zabra.peer.load.RequestClass;
import zabra.peer.load.SlowRequest;
import zabra.peer.load.SlowRequest.Stage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Finds the stage in which a slow request spent its time, and records the request. Replica thread
 * only.
 */
final class SlowRequests {
    /** One stall delays thousands of requests, which must not displace all earlier ones. */
    private static final int PER_SECOND_MAX = 5;

    /** When the recent zxids reached some point. */
    private static final class Progress {
        private static final int STEPS = 256;
        private static final int STEP_MICROS = 8_000;

        private final long[] zxids = new long[STEPS];
        private final long[] micros = new long[STEPS];
        private int last;

        void add(long zxid, long nowMicros) {
            if (zxids[last] == 0 || nowMicros - micros[last] >= STEP_MICROS) {
                last = (last + 1) % STEPS;
                micros[last] = nowMicros;
            }
            zxids[last] = zxid;
        }

        /** {@link Long#MAX_VALUE} if it has not. */
        long reached(long zxid) {
            long first = Long.MAX_VALUE;
            for (int i = 0; i < STEPS; i++) {
                first = zxids[i] >= zxid ? Math.min(first, micros[i]) : first;
            }
            return first;
        }
    }

    private final RecentList<SlowRequest> recorded;
    private final ServingState serving;
    private final Progress durable = new Progress();
    private final Progress committed = new Progress();
    private long turnMicros;
    private long second;
    private int count;

    SlowRequests(RecentList<SlowRequest> recorded, ServingState serving) {
        this.serving = serving;
        this.recorded = recorded;
    }

    /** A turn of the replica begins. */
    void time(long nowMicros) {
        turnMicros = nowMicros;
    }

    void durable(long zxid) {
        durable.add(zxid, turnMicros);
    }

    void committed(long zxid) {
        committed.add(zxid, turnMicros);
    }

    /**
     * A request is answered.
     *
     * @param txn null if it has none
     * @param appendedMicros when the transaction went to the log
     */
    void answered(
            ClientRequest request,
            LoggedTxn txn,
            long appendedMicros,
            long nowMicros,
            long wallMillis) {
        long micros = nowMicros - request.receivedMicros();
        if (micros >= SlowRequest.THRESHOLD_MILLIS * 1000L && hasRoom(wallMillis)) {
            Map.Entry<Stage, Long> longest =
                    Collections.max(
                            stages(request, txn, appendedMicros, nowMicros).entrySet(),
                            Map.Entry.comparingByValue());
            String path = txn == null ? path(request) : path(txn.txn());
            recorded.add(
                    new SlowRequest(
                            wallMillis,
                            request.connection().info(),
                            request.op(),
                            Accounting.cut(path),
                            micros / 1000,
                            longest.getKey(),
                            longest.getValue() / 1000));
        }
    }

    private boolean hasRoom(long wallMillis) {
        if (wallMillis / 1000 != second) {
            second = wallMillis / 1000;
            count = 0;
        }
        return ++count <= PER_SECOND_MAX;
    }

    private SortedMap<Stage, Long> stages(
            ClientRequest request, LoggedTxn txn, long appendedMicros, long nowMicros) {
        SortedMap<Stage, Long> stages = new TreeMap<>();
        long received = request.receivedMicros();
        long elected =
                serving.isHolding() ? nowMicros : Math.max(received, serving.resumedMicros());
        long processed = Math.max(elected, received + request.queuedMillis() * 1000L);
        stages.put(Stage.ELECTION, elected - received);
        stages.put(Stage.QUEUE, processed - elected);
        if (txn == null) {
            stages.put(request.isSync() ? Stage.QUORUM : Stage.ORDER, nowMicros - processed);
            return stages;
        }
        long appended = Math.max(processed, appendedMicros);
        long commit = Math.max(appended, Math.min(nowMicros, committed.reached(txn.zxid())));
        long written = Math.clamp(durable.reached(txn.zxid()), appended, commit);
        stages.put(Stage.LEADER, appended - processed);
        stages.put(Stage.DISK, written - appended);
        stages.put(Stage.QUORUM, commit - written);
        stages.put(Stage.APPLY, nowMicros - commit);
        return stages;
    }

    private static String path(ClientRequest request) {
        RequestClass read = RequestClass.of(request.op(), request.body().bytes());
        return read.parts() == 0 ? "" : read.path(0, Accounting.TEXT_MAX);
    }

    private static String path(Txn txn) {
        return switch (txn) {
            case Txn.Create t -> t.path();
            case Txn.CreateContainer t -> t.path();
            case Txn.CreateTtl t -> t.path();
            case Txn.Delete t -> t.path();
            case Txn.SetData t -> t.path();
            case Txn.SetAcl t -> t.path();
            case Txn.Check t -> t.path();
            case Txn.Multi t when !t.parts().isEmpty() -> path(t.parts().getFirst());
            case Txn.CreateSession _, Txn.CloseSession _, Txn.Failed _, Txn.Multi _ -> "";
        };
    }
}
