package zabra.server.console;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import zabra.admin.export.Node;
import zabra.json.JsonObject;
import zabra.peer.port.Clock;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.server.config.DataDirs;
import zabra.server.console.HistoryPiece.Position;
import zabra.server.console.HistoryPiece.Question;
import zabra.server.data.history.Change;
import zabra.server.run.Loggers;
import zabra.server.telemetry.audit.SessionFile;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.storage.FileSystemDisk;
import zabra.storage.LogCursor;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.StoredHistory.DataFile;
import zabra.tree.acl.Acls;

/**
 * Sends the history of a znode to the page in pieces, the newest first. It reads this server's
 * files, and so needs the tree lock only to check the present rights. One call runs at a time.
 * Thread-safe.
 */
final class HistoryApi {
    private static final Logger LOG = Loggers.of(HistoryApi.class);
    private static final int TURN_MILLIS = 2000;
    private static final int LOG_WAIT_MILLIS = 4000;

    /** A call that has found nothing yet begins no further piece after this time. */
    private static final int NEXT_PIECE_MILLIS = 1000;

    private static final String USE_COMMAND = " Use zabra log --history on a server.";

    private final TreeBrowser browser;
    private final DataDirs dirs;
    private final UndoCommands commands;
    private final Predicate<UserSession> administrators;
    private final Clock clock;
    private final long serverId;
    private final HistoryTickets tickets = new HistoryTickets();
    private final Semaphore turn = new Semaphore(1, true);

    /**
     * The random names of the searches that have a call now, and that their users have not left.
     */
    private final Set<String> wanted = ConcurrentHashMap.newKeySet();

    HistoryApi(
            TreeBrowser browser,
            DataDirs dirs,
            long serverId,
            Predicate<UserSession> administrators,
            Clock clock) {
        this.browser = browser;
        this.dirs = dirs;
        commands = new UndoCommands(dirs);
        this.administrators = administrators;
        this.clock = clock;
        this.serverId = serverId;
    }

    JsonObject piece(UserSession user, ApiRequest request) throws ApiException {
        String name = request.has("search") ? request.text("search") : UUID.randomUUID().toString();
        wanted.add(name);
        try {
            return piece(user, request, () -> !wanted.contains(name));
        } finally {
            wanted.remove(name);
        }
    }

    /** Ends the present call of a search, so that the next search gets its turn. */
    JsonObject end(ApiRequest request) throws ApiException {
        wanted.remove(request.text("search"));
        return new JsonObject();
    }

    private JsonObject piece(UserSession user, ApiRequest request, BooleanSupplier isLeft)
            throws ApiException {
        String path = request.path();
        if (Node.isSystem(path)) {
            throw ApiException.invalid("/zookeeper belongs to the servers." + USE_COMMAND);
        }
        // This request renews the identities, and counts for the user's limits.
        user.request(OpCode.SYNC, out -> out.writeString(path));
        Question question = new Question(path, user.identities(), administrators.test(user));
        // Ends at the zxid of the tree, because later transactions in the log may be uncommitted.
        Position end = Position.after(browser.zxidForHistory(path, question.identities()));
        if (request.has("ticket")) {
            end = tickets.read(question, request.text("ticket"));
        }
        awaitTurn();
        try {
            return search(question, end, new SearchPace(clock, isLeft));
        } catch (SearchPace.TooLong e) {
            throw new ApiException(
                    409, "TOO_LONG", "This search takes too long for the console." + USE_COMMAND);
        } catch (IOException | StorageException | MarshallingException e) {
            // The reason may name files and other znodes.
            LOG.debug("The console cannot read the history of a znode", e);
            throw incomplete();
        } finally {
            turn.release();
        }
    }

    private void awaitTurn() throws ApiException {
        try {
            if (turn.tryAcquire(TURN_MILLIS, TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw ApiException.busy();
    }

    private static ApiException incomplete() {
        return new ApiException(
                409,
                "INCOMPLETE",
                "This server cannot read this part of its log. Try again, or try the console of"
                        + " another server. zabra log --history names the reason.");
    }

    private JsonObject search(Question question, Position end, SearchPace pace)
            throws IOException, ApiException {
        StoredHistory files =
                new StoredHistory(
                                FileSystemDisk.forReading(dirs.snapshotFiles()),
                                FileSystemDisk.forReading(dirs.logFiles()))
                        .withOlderSeries();
        List<DataFile> snapshots = files.snapshots();
        List<HistoryRow> rows = List.of();
        Long reached = null;
        Long rulesChanged = null;
        Long gap = null;
        Optional<Position> older = Optional.of(end);
        do {
            Position until = older.orElseThrow();
            Optional<DataFile> snapshot = newestBefore(snapshots, until);
            if (snapshot.isEmpty()) {
                older = Optional.empty();
                break;
            }
            HistoryPiece piece = read(files, snapshot.get(), until, question, pace);
            rows = piece.rows();
            reached = piece.reachedMillis();
            rulesChanged = piece.rulesChangedMillis();
            gap = piece.gapMillis();
            older = piece.older().filter(next -> newestBefore(snapshots, next).isPresent());
        } while (rows.isEmpty()
                && gap == null
                && older.isPresent()
                && pace.elapsedMillis() < NEXT_PIECE_MILLIS);
        return new JsonObject()
                .put("changes", json(question, rows, pace))
                .put("server", serverId)
                .put("gap", gap)
                .put("reached", older.isPresent() ? reached : null)
                .put("rulesChanged", older.isPresent() ? null : rulesChanged)
                .put("ticket", older.map(next -> tickets.write(question, next)).orElse(null))
                .put(
                        "begin",
                        older.isPresent() ? null : beginMillis(files, snapshots).orElse(null));
    }

    /**
     * Repeats while the log ends too early, because a follower may apply a transaction before it
     * logs that transaction.
     */
    private HistoryPiece read(
            StoredHistory files,
            DataFile snapshot,
            Position end,
            Question question,
            SearchPace pace)
            throws IOException, ApiException {
        while (true) {
            HistoryPiece piece = new HistoryPiece(files, snapshot, question, browser.acls(), pace);
            if (piece.search(end)) {
                return piece;
            }
            if (pace.elapsedMillis() > LOG_WAIT_MILLIS) {
                throw incomplete();
            }
            pace.awaitLog();
        }
    }

    private static Optional<DataFile> newestBefore(List<DataFile> snapshots, Position position) {
        return snapshots.stream().filter(each -> each.zxid() < position.zxid()).findFirst();
    }

    /**
     * The time of the first transaction after the oldest snapshot. It is the same for all users.
     */
    private static Optional<Long> beginMillis(StoredHistory files, List<DataFile> snapshots) {
        if (snapshots.isEmpty()) {
            return Optional.empty();
        }
        try (LogCursor cursor = files.after(snapshots.getLast().zxid())) {
            return cursor.next() ? Optional.of(cursor.timeMillis()) : Optional.empty();
        } catch (IOException | StorageException e) {
            return Optional.empty();
        }
    }

    private JsonObject json(Question question, HistoryRow row) {
        return row.json().put("command", commands.forChange(question.path(), row).orElse(null));
    }

    /** Only an administrator may see other clients' sessions, addresses and identities. */
    private List<JsonObject> json(Question question, List<HistoryRow> rows, SearchPace pace)
            throws IOException {
        if (!question.administrator() || rows.isEmpty()) {
            return rows.stream().map(row -> json(question, row)).toList();
        }
        Map<Long, List<SessionRecord>> clients =
                SessionFile.readNewest(
                        dirs.snapshotFiles(),
                        rows.stream().map(HistoryRow::session).collect(Collectors.toSet()),
                        pace::step);
        return rows.stream()
                .map(row -> {
                    List<SessionRecord> known =
                            clients.getOrDefault(row.session(), List.of()).stream()
                                    .map(HistoryApi::withOrigin)
                                    .toList();
                    return json(question, row).put("who", Change.who(row.session(), known));
                })
                .toList();
    }

    /** The console and the local socket have the port 0. */
    private static SessionRecord withOrigin(SessionRecord client) {
        boolean isLocal =
                client.identities().stream()
                        .anyMatch(identity -> identity.startsWith(Acls.LOCAL_SCHEME + ":"));
        String address =
                client.address().replaceFirst(":0$", isLocal ? " (local command)" : " (console)");
        return new SessionRecord(client.session(), client.time(), address, client.identities());
    }
}
