package zabra.simulator.check;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import zabra.protocol.OpCode;

/** A session as its client sees it. */
public final class Session {
    private final String client;
    private final long id;
    private final LongSupplier clock;
    private final Predicate<Session> seemsConnected;
    private boolean readOnly;
    private boolean lostRestore;
    private final Set<Watch> watches = new LinkedHashSet<>();

    /**
     * @param clock of the client, in microseconds
     * @param seemsConnected see {@link #seemsConnected}
     */
    public Session(String client, long id, LongSupplier clock, Predicate<Session> seemsConnected) {
        this.client = client;
        this.id = id;
        this.clock = clock;
        this.seemsConnected = seemsConnected;
    }

    public String client() {
        return client;
    }

    long nowMicros() {
        return clock.getAsLong();
    }

    /** Whether its client believes that it is connected, over a network that has not delayed it. */
    boolean seemsConnected() {
        return seemsConnected.test(this);
    }

    public long id() {
        return id;
    }

    /** It is on a server without a leader: to read there as long as the connection lasts. */
    public boolean isReadOnly() {
        return readOnly;
    }

    /** A server without a leader gave it out, or took it back, where only that server knows it. */
    public void onlyReads() {
        readOnly = true;
    }

    /** Whether a connection has ended while its client restored the watches. */
    boolean lostRestore() {
        return lostRestore;
    }

    void setLostRestore() {
        lostRestore = true;
    }

    /** The watches that the client sets again on its next connection. */
    public Set<Watch> watches() {
        return watches;
    }

    /** Adds or removes watches, as this answered request did. */
    public void updateWatches(Operation operation) {
        Watch set = Watch.setBy(operation);
        if (set != null) {
            watches.add(set);
        } else if (operation.op() == OpCode.REMOVE_WATCHES && operation.isOk()) {
            Watch.namedBy(operation.request()).forEach(watches::remove);
        }
    }

    /** An event has come, and ends the standard watches that it belongs to. */
    public void fired(String path, int type) {
        Watch.endedBy(type, path).forEach(watches::remove);
    }

    @Override
    public String toString() {
        return client + "/0x" + Long.toHexString(id);
    }
}
