package zabra.testkit;

/** One server of a {@link TestEnsemble}. Thread-safe. */
public final class TestServer {
    private final TestEnsemble ensemble;
    final ServerSlot slot;

    TestServer(TestEnsemble ensemble, ServerSlot slot) {
        this.ensemble = ensemble;
        this.slot = slot;
    }

    /** Its number, from 1. */
    public int id() {
        return slot.id;
    }

    /** Its port for clients, which never changes. */
    public int port() {
        return slot.clients.port();
    }

    /** A connect string with only this server. */
    public String connectString() {
        return Relay.HOST + ":" + port();
    }

    /** Stops the server without a handover, and closes its connections. It keeps its data. */
    public void kill() {
        ensemble.change(slot::kill);
    }

    /**
     * Kills the server if it runs, and starts it again. Waits until it serves, if it can reach a
     * quorum.
     */
    public void restart() {
        ensemble.change(() -> {
            slot.kill();
            slot.start();
        });
        ensemble.awaitQuorum();
    }

    /**
     * Freezes the server. Its connections stay open, but nothing passes, and its clock stands
     * still.
     */
    public void pause() {
        ensemble.change(() -> slot.setPaused(true));
    }

    /** Ends a pause. Waits until the server serves, if it can reach a quorum. */
    public void resume() {
        ensemble.change(() -> slot.setPaused(false));
        ensemble.awaitQuorum();
    }

    @Override
    public String toString() {
        return "server " + id() + " at " + connectString();
    }
}
