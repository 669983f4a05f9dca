package zabra.consensus.zab;

import zabra.consensus.zab.handover.Shutdown;
import zabra.protocol.quorum.QuorumMessage;

/**
 * This server is about to stop, and takes part in nothing. The election casts the vote for its
 * successor.
 */
final class Stopped implements Phase {
    private final Shutdown shutdown;

    Stopped(Shutdown shutdown) {
        this.shutdown = shutdown;
    }

    @Override
    public void close() {}

    @Override
    public void accepted(Link link) {
        link.close();
    }

    @Override
    public void message(Link link, QuorumMessage message) {}

    @Override
    public void closed(Link link) {}

    @Override
    public void durable() {}

    @Override
    public void stored(boolean done) {}

    @Override
    public void time() {}

    @Override
    public long nextMillis() {
        return Long.MAX_VALUE;
    }

    @Override
    public void resign() {
        shutdown.resigned();
    }

    @Override
    public void leave() {
        shutdown.left();
    }

    @Override
    public long leader() {
        return -1;
    }
}
