package zabra.network.quorum;

import java.util.List;
import java.util.function.Supplier;
import zabra.peer.network.Dialer;
import zabra.peer.network.Receiver;
import zabra.peer.network.Wire;
import zabra.protocol.quorum.PeerAddress;

/**
 * Calls the other members only to see their certificates. A server that was refused for its names
 * gets in at its next attempt if it is one of them.
 */
final class CertificateCalls implements Dialer.Outcome, Receiver {
    /** Two servers that refuse each other must not call each other without a pause. */
    private static final int PAUSE_MILLIS = 1_000;

    private final QuorumLoop loop;
    private final Supplier<Dialer> dialer;
    private final Supplier<List<PeerAddress>> members;
    private final Runnable afterCall;

    // Loop only.
    private boolean pausing;
    private boolean wanted;

    /**
     * @param dialer gives one that always speaks TLS
     * @param members gives the addresses of the others' election ports
     * @param afterCall connects to the voters, because a refused voter waits seconds for this
     *     server
     */
    CertificateCalls(
            QuorumLoop loop,
            Supplier<Dialer> dialer,
            Supplier<List<PeerAddress>> members,
            Runnable afterCall) {
        this.loop = loop;
        this.dialer = dialer;
        this.members = members;
        this.afterCall = afterCall;
    }

    /** Any thread. */
    void callAll() {
        loop.execute(() -> {
            wanted = true;
            callIfWanted();
        });
    }

    private void callIfWanted() {
        if (wanted && !pausing) {
            wanted = false;
            pausing = true;
            loop.after(PAUSE_MILLIS, this::endPause);
            Dialer secure = dialer.get();
            members.get().forEach(address -> secure.dial(List.of(address), this));
        }
    }

    private void endPause() {
        pausing = false;
        callIfWanted();
    }

    @Override
    public void connected(Wire wire) {
        wire.receive(this);
        wire.close();
        afterCall.run();
    }

    /** The election reports the members that it cannot reach. */
    @Override
    public void failed(String problem) {}

    @Override
    public void bytes(byte[] bytes, int length) {}

    @Override
    public void closed() {}
}
