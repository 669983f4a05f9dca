package zabra.peer.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumDecoder;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.tree.DataTree;

/**
 * The loop's side of a link. It decodes the input, passes on messages that came together as one
 * list, and passes on the bytes after a SNAP to their reader. Loop only, except for {@link
 * #closeSoon} and {@link #processed}.
 */
final class LinkConnection implements Receiver, SyncThreads.StateReceiver {
    /** The longest first message, before it is known who sends it. */
    private static final int FIRST_BYTES_MAX = 16 << 10;

    private static final int LONG_MESSAGE_BYTES = 4 << 10;
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final QuorumPort port;
    private final Wire wire;
    private final boolean dialed;
    private final QueuedLink end;
    private final LinkOutput output;
    private final HeartbeatRepeater heartbeats;
    private final QuorumDecoder decoder;
    private List<QuorumMessage> messages = new ArrayList<>();

    /** The size of {@link #messages} on the network. */
    private long messageBytes;

    /** The size of each list that was passed on, until the replica has processed it. */
    private final Queue<Long> handedOver = new ConcurrentLinkedQueue<>();

    /** Their sum. */
    private final AtomicLong unread = new AtomicLong();

    /** Too many messages wait for the replica, so nothing is read. */
    private volatile boolean waiting;

    /**
     * Whether the replica knows this link: since this server connected, or since the first message.
     */
    private boolean announced;

    /** The number in a learner's first message; otherwise -1. */
    private long learner = -1;

    private boolean acceptsLong;

    /** From the introduction of a member that runs ZooKeeper until {@link #noteCompleteJoin}. */
    private boolean joinsAsZooKeeper;

    /** Receives the bytes of a state; null if none is being received. */
    private StatePipe state;

    private boolean stateFull;

    /** When the progress of a state was last reported. */
    private long progressAt;

    /**
     * @param dialed whether this server opened the connection
     */
    LinkConnection(QuorumPort port, Wire wire, boolean dialed) {
        this.port = port;
        this.wire = wire;
        this.dialed = dialed;
        this.announced = dialed;
        this.end = new QueuedLink(port.connections(), this);
        this.output =
                new LinkOutput(
                        wire,
                        port.loop(),
                        port.threads(),
                        port.options(),
                        end.stats(),
                        this::reportProgress);
        this.heartbeats = new HeartbeatRepeater(port.loop(), this::repeat);
        this.decoder = new QuorumDecoder(port.options().messageBytesMax());
        this.progressAt = port.loop().nanos();
        if (dialed) {
            acceptLongMessages();
        }
    }

    /**
     * A member may have a higher {@code jute.maxbuffer} than this server, so only the memory limits
     * its messages.
     */
    private void acceptLongMessages() {
        acceptsLong = true;
        decoder.raiseLengthMax(port.options().queuedBytesMax());
    }

    boolean isAdmitted() {
        return dialed || port.connections().gate().admits(learner, wire.remoteHost());
    }

    /** A leader drops the older of two links with the same number. */
    boolean mayJoinBeside(LinkConnection open) {
        return !open.isFrom(sid -> sid == learner)
                || port.connections()
                        .gate()
                        .admitsInsteadOf(learner, wire.remoteHost(), open.wire.remoteHost());
    }

    private boolean isFromMember() {
        return port.connections().membership().members().containsKey(learner);
    }

    boolean isFrom(LongPredicate learners) {
        return !dialed && learners.test(learner);
    }

    Wire wire() {
        return wire;
    }

    /** The replica's side. */
    QueuedLink end() {
        return end;
    }

    LinkOutput output() {
        return output;
    }

    ConnectionLog log() {
        return port.log();
    }

    String remoteAddress() {
        return wire.toString();
    }

    // ---- out

    /** Writes what the replica has queued in a turn. */
    void write(List<Object> queued, LinkEncoder encoder) {
        heartbeats.sent(queued);
        if (output.backlog().isJoining() && queued.stream().anyMatch(UpToDate.class::isInstance)) {
            output.backlog().upToDate();
        }
        send(queued, encoder);
    }

    private void repeat(Heartbeats announced) {
        LinkEncoder encoder = port.connections().encoder();
        send(List.of(announced), encoder);
        encoder.release();
    }

    private void send(List<Object> items, LinkEncoder encoder) {
        if (wire.isOpen() && !output.add(encoder.encode(items))) {
            port.log()
                    .warn(
                            "Closing the "
                                    + end
                                    + ": it reads too slowly, and too much data is waiting for it");
            if (output.backlog().isJoining()) {
                port.joinOverflows().merge(learner, 1, Integer::sum);
            }
            wire.close();
        }
        noteCompleteJoin();
    }

    /** Does not wait for the end of the link, because the member may return before that end. */
    private void noteCompleteJoin() {
        if (joinsAsZooKeeper && !output.backlog().isJoining()) {
            joinsAsZooKeeper = false;
            port.joinOverflows().remove(learner);
        }
    }

    /** The replica wants to close the link. Any thread. */
    void closeSoon() {
        port.loop().execute(wire::close);
    }

    @Override
    public void writable() {
        output.pump();
    }

    /** A transfer in either direction makes progress. Any thread. */
    private void reportProgress() {
        if (!end.isClosed() && !port.isStopped()) {
            port.inbox().progress(end);
        }
    }

    // ---- in

    @Override
    public void bytes(byte[] bytes, int length) {
        if (end.isClosed()) {
            return;
        }
        if (!acceptsLong && isFromMember()) {
            acceptLongMessages();
        }
        try {
            take(bytes, length);
        } catch (MarshallingException e) {
            refuse(e);
        }
    }

    private void take(byte[] bytes, int length) {
        int offset = 0;
        while (offset < length) {
            if (state != null) {
                stateFull = !state.write(Arrays.copyOfRange(bytes, offset, length));
                readOrNot();
                receivedPart();
                return;
            }
            long allowed =
                    announced || !messages.isEmpty() ? length : FIRST_BYTES_MAX - messageBytes;
            int used = decoder.feed(bytes, offset, (int) Math.min(allowed, length - offset));
            offset += used;
            messageBytes += used;
            QuorumMessage message = decoder.take();
            if (message instanceof Snap && !dialed) {
                throw new MarshallingException("a learner sends no SNAP");
            }
            if (message != null) {
                messages.add(message);
                log().received(end, message);
                if (message instanceof Snap snap) {
                    // The replica may have to make room for the state first.
                    waiting = true;
                    readOrNot();
                    deliver();
                    state = port.threads().receive(snap.zxid(), this);
                }
            } else if (!announced && messageBytes >= FIRST_BYTES_MAX) {
                throw new MarshallingException("its first message is too long");
            }
        }
    }

    @Override
    public void endOfRead() {
        if (announced && messages.isEmpty() && messageBytes > LONG_MESSAGE_BYTES) {
            // A server that sends a long message over a slow link is not silent.
            receivedPart();
        }
        deliver();
    }

    private void receivedPart() {
        long now = port.loop().nanos();
        if (now - progressAt >= PROGRESS_NANOS) {
            progressAt = now;
            reportProgress();
        }
    }

    private void deliver() {
        if (messages.isEmpty()) {
            return;
        }
        List<QuorumMessage> all = messages;
        messages = new ArrayList<>();
        if (!announced) {
            Optional<LearnerInfo> info = introduction(all.getFirst()).filter(LearnerInfo::hasSid);
            learner = info.map(LearnerInfo::sid).orElse(-1L);
            if (!port.introduced(this)) {
                wire.close();
                return;
            }
            announced = true;
            if (info.filter(each -> !each.zabra()).isPresent() && isFromMember()) {
                joinsAsZooKeeper = true;
                output.backlog().begin(port.joinOverflows().getOrDefault(learner, 0));
            }
        }
        long bytes = messageBytes;
        messageBytes = 0;
        if (!end.isClosed() && !port.isStopped()) {
            handedOver.add(bytes);
            end.stats().countReceived(all.size());
            if (unread.addAndGet(bytes) > port.options().unreadBytesMax()) {
                waiting = true;
                readOrNot();
            }
            port.inbox().messages(end, all);
        }
    }

    private static Optional<LearnerInfo> introduction(QuorumMessage first) {
        return switch (first) {
            case QuorumMessage.FollowerInfo(_, LearnerInfo info) -> Optional.of(info);
            case QuorumMessage.ObserverInfo(_, LearnerInfo info) -> Optional.of(info);
            case QuorumMessage.CopyRequest(LearnerInfo info) -> Optional.of(info);
            default -> Optional.empty();
        };
    }

    /** The replica has processed the oldest list. Replica thread. */
    void processed() {
        Long bytes = handedOver.poll();
        if (bytes == null) {
            throw new IllegalStateException("processed more than was handed over on the " + end);
        }
        long left = unread.addAndGet(-bytes);
        if (waiting && left <= port.options().unreadBytesMax() / 2) {
            port.loop().execute(this::readOn);
        }
    }

    /** It never begins a pause: the replica may just have processed the rest, and not end it. */
    private void readOn() {
        if (unread.get() <= port.options().unreadBytesMax() / 2) {
            waiting = false;
        }
        readOrNot();
    }

    private void readOrNot() {
        if (wire.isOpen()) {
            wire.reading(!waiting && !stateFull);
        }
    }

    @Override
    public void hasRoom() {
        stateFull = false;
        readOrNot();
    }

    @Override
    public void received(DataTree tree, long length) {
        if (state == null || end.isClosed() || !wire.isOpen()) {
            return;
        }
        StatePipe whole = state;
        state = null;
        stateFull = false;
        port.inbox().snapshotReceived(end, tree);
        byte[] rest = whole.surplus(length);
        bytes(rest, rest.length);
        deliver();
        readOrNot();
    }

    @Override
    public void failed(String problem) {
        if (state != null) {
            port.log()
                    .warn(
                            "Closing the "
                                    + end
                                    + ": the snapshot could not be received: "
                                    + problem);
            wire.close();
        }
    }

    private void refuse(MarshallingException e) {
        port.log().warn("Closing the " + end + ": " + e.getMessage());
        // Messages that came before are still valid.
        deliver();
        wire.close();
    }

    @Override
    public void closed() {
        deliver();
        heartbeats.stop();
        noteCompleteJoin();
        output.release();
        if (state != null) {
            state.end();
            state = null;
        }
        port.gone(this, announced);
    }
}
