package zabra.peer.connection;

import zabra.peer.load.Accounting;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.load.RequestClass;
import zabra.peer.load.SlowRequest;
import zabra.protocol.OpCode;

/**
 * Records what {@code zabra top} shows of one connection: samples of its load, its slow reads, and
 * why it ended. Lane thread only.
 */
final class LoadRecorder {
    private final ClientConnection connection;
    private final ConnectionContext context;
    private final LaneState lane;

    /** Null until it is needed. */
    private ClientInfo info;

    private boolean endNoted;

    LoadRecorder(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.context = scheduler.context;
        this.lane = scheduler.state;
    }

    void identitiesChanged() {
        info = null;
    }

    /** A request is answered or passed on. */
    void request(RequestClass request, long replyBytes) {
        int bytes = (int) Math.min(request.bytes() + replyBytes, Integer.MAX_VALUE);
        if (lane.sampler.chooses(request.requests(), bytes)) {
            lane.sampler.add(lane.nowMillis(), info(), request, bytes);
        }
    }

    /** The connection asks for a new session. */
    void newSession() {
        if (lane.sampler.chooses(1, 0)) {
            lane.sampler.addNewSession(
                    lane.nowMillis(),
                    connection.info().withLimit(connection.limitedBy(lane.nowMillis())));
        }
    }

    void events(int bytes) {
        if (lane.sampler.chooses(0, bytes)) {
            lane.sampler.addEvents(lane.nowMillis(), info(), bytes);
        }
    }

    /** The lane has made a large reply. Small ones are not timed. */
    void largeReply(RequestClass request) {
        long millis = context.clock.monotonicMillis() - lane.nowMillis();
        if (millis >= SlowRequest.THRESHOLD_MILLIS && request.parts() > 0) {
            context.shared
                    .accounting()
                    .slow()
                    .add(
                            new SlowRequest(
                                    context.clock.wallMillis(),
                                    info(),
                                    request.op(),
                                    request.path(0, Accounting.TEXT_MAX),
                                    millis,
                                    SlowRequest.Stage.REPLY,
                                    millis));
        }
    }

    /** Only the first reason counts, and none if the client has closed its session itself. */
    void ended(EndedSessions.Reason reason, String detail) {
        if (!endNoted
                && connection.sessionId() != 0
                && connection.stats().lastOperation() != OpCode.CLOSE_SESSION) {
            endNoted = true;
            context.shared
                    .accounting()
                    .ended()
                    .note(context.clock.wallMillis(), connection.info(), reason, detail);
        }
    }

    private ClientInfo info() {
        if (info == null) {
            info = connection.info();
        }
        return info.withLimit(connection.limitedBy(lane.nowMillis()));
    }
}
