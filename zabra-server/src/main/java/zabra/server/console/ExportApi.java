package zabra.server.console;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import zabra.admin.export.Node;
import zabra.json.JsonObject;
import zabra.peer.port.Clock;
import zabra.protocol.OpCode;

/**
 * Sends exports to the page in pieces. Each piece names the ticket for the next one, and a ticket
 * works once. So a lost piece ends an export, and never leaves a gap in it. Thread-safe.
 */
final class ExportApi {
    private static final int EXPORTS_MAX = 2;
    private static final int IDLE_MILLIS = 30_000;

    /** A limit may slow the user's requests, and the page waits only 15 seconds for a piece. */
    private static final int PIECE_MILLIS = 1000;

    private static final class Transfer {
        final UserSession user;
        final SubtreeExport export;
        byte[] lines = {};
        int sent;

        /** Null while a call works on this export. */
        String ticket;

        long pausedMillis;

        Transfer(UserSession user, SubtreeExport export) {
            this.user = user;
            this.export = export;
        }
    }

    private final TreeBrowser browser;
    private final String servers;
    private final Clock clock;

    /** One user may have several, because browsers without a login share a session. */
    private final List<Transfer> transfers = new ArrayList<>();

    ExportApi(TreeBrowser browser, long serverId, Clock clock) {
        this.browser = browser;
        this.servers = "the console of server " + serverId;
        this.clock = clock;
    }

    /** Returns the first piece. */
    JsonObject begin(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        if (Node.isSystem(path)) {
            throw ApiException.invalid("/zookeeper belongs to the servers, and is in no export.");
        }
        user.request(OpCode.SYNC, out -> out.writeString(path));
        return piece(admit(user, path));
    }

    JsonObject next(UserSession user, ApiRequest request) throws ApiException {
        return piece(resume(user, request.text("ticket")));
    }

    /** Frees the place of an export that the user has cancelled. */
    synchronized JsonObject end(UserSession user, ApiRequest request) throws ApiException {
        transfers.remove(resume(user, request.text("ticket")));
        return new JsonObject();
    }

    /** Forgets the exports that no page continues. */
    synchronized void closeIdle() {
        long now = clock.monotonicMillis();
        transfers.removeIf(each -> each.ticket != null && now - each.pausedMillis > IDLE_MILLIS);
    }

    private synchronized Transfer admit(UserSession user, String path) throws ApiException {
        if (transfers.size() >= EXPORTS_MAX) {
            throw ApiException.busy();
        }
        Transfer transfer =
                new Transfer(user, new SubtreeExport(user, browser, clock, path, servers));
        transfers.add(transfer);
        return transfer;
    }

    private synchronized Transfer resume(UserSession user, String ticket) throws ApiException {
        for (Transfer transfer : transfers) {
            if (transfer.user.equals(user) && ticket.equals(transfer.ticket)) {
                transfer.ticket = null;
                return transfer;
            }
        }
        throw new ApiException(
                409,
                "EXPORT_ENDED",
                "This server no longer has this export. Try again. Behind a load balancer, log"
                        + " in first.");
    }

    private JsonObject piece(Transfer transfer) throws ApiException {
        SubtreeExport export = transfer.export;
        String ticket = null;
        try {
            if (transfer.sent >= transfer.lines.length) {
                transfer.lines = nextLines(export);
                transfer.sent = 0;
            }
            String data = TreeApi.piece(transfer.lines, transfer.sent);
            transfer.sent += TreeApi.DATA_BYTES_MAX;
            if (!export.isComplete() || transfer.sent < transfer.lines.length) {
                ticket = UUID.randomUUID().toString();
            }
            return new JsonObject()
                    .put("data", data)
                    .put("znodes", export.znodes())
                    .put("instant", export.isInstant())
                    .put("ticket", ticket);
        } finally {
            pause(transfer, ticket);
        }
    }

    private byte[] nextLines(SubtreeExport export) throws ApiException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        long begun = clock.monotonicMillis();
        while (!export.isComplete()
                && lines.size() < TreeApi.DATA_BYTES_MAX
                && clock.monotonicMillis() - begun < PIECE_MILLIS) {
            lines.writeBytes(export.advance());
        }
        return lines.toByteArray();
    }

    /** Without a ticket, the export is complete or has failed. */
    private synchronized void pause(Transfer transfer, String ticket) {
        transfer.ticket = ticket;
        transfer.pausedMillis = clock.monotonicMillis();
        if (ticket == null) {
            transfers.remove(transfer);
        }
    }
}
