package zabra.cli.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Created;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.MultiHeader;
import zabra.protocol.Stat;
import zabra.tools.subtree.TreeWalk;

/** Commands that change znodes. */
final class WriteCommands {
    private static final long TTL_MAX = 0xff_ffff_ffffL;
    private static final int BATCH = 1_000;

    /** Half of what a server accepts by default. The rest is for the chroot of each path. */
    private static final int BATCH_BYTES = 512 << 10;

    /** The bytes of a delete in a multi, without its path. */
    private static final int DELETE_BYTES = MultiHeader.LENGTH + 2 * Integer.BYTES;

    /** So many batches of a deleteall are on their way at a time. */
    private static final int BATCHES = 20;

    private static final int SYNC_SECONDS = 30;
    private static final String STANDARD_INPUT = "-";
    private static final String FILE_HELP =
            " -f <file>   Read the data from a file, or from standard input (-)";

    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "create",
                            "[-s] [-e] [-c] [-t ttl] path [data] [acl]",
                            Set.of("s", "e", "c", "t:", "f:"),
                            WriteCommands::create,
                            " -s   Sequential: a number is added to the name",
                            " -e   Ephemeral: the znode is deleted with this session",
                            " -c   Container: the znode is deleted after its last child",
                            " -t <ttl>   The znode is deleted if it does not change for ttl ms",
                            FILE_HELP),
                    Command.online(
                            "delete",
                            "[-v version] path",
                            Set.of("v:"),
                            WriteCommands::delete,
                            " -v <version>   Only if the data has this version"),
                    Command.online(
                            "deleteall",
                            "path [-b batch size]",
                            Set.of("b:"),
                            WriteCommands::deleteAll,
                            "Deletes a znode and all below it.",
                            " -b <size>   Number of znodes in one transaction (1000)"),
                    Command.online(
                            "set",
                            "path data [-s] [-v version] [-b]",
                            Set.of("s", "v:", "b", "f:"),
                            WriteCommands::set,
                            " -b         Supply data in base64 format",
                            " -s         Print znode stats additionally",
                            " -v <arg>   Set with an expected version",
                            FILE_HELP),
                    Command.online(
                            "sync",
                            "path",
                            Set.of(),
                            WriteCommands::sync,
                            "Reads after it see all earlier writes of all clients."));

    private WriteCommands() {}

    private static void create(Request request)
            throws ShellException, IOException, InterruptedException {
        String path = request.word(0);
        CreateMode mode = mode(request);
        // A sequential one may be all number.
        PathRule.check(request.has("s") ? path + "0" : path);
        // With data from a file, the ACL takes its place.
        int acl = request.has("f") ? 1 : 2;
        byte[] data = request.has("f") || request.arguments().count() > 1 ? data(request) : null;
        List<Acl> rights =
                request.arguments().count() > acl
                        ? AclText.parse(request.word(acl), request.output())
                        : Acl.OPEN;
        Created created = request.client().create(path, data, mode, rights).await();
        request.output().note("Created " + created.path());
        request.output().fact("created", created.path());
    }

    private static CreateMode mode(Request request) throws ShellException {
        boolean sequential = request.has("s");
        boolean ephemeral = request.has("e");
        if (request.has("c") && (sequential || ephemeral)) {
            throw new ShellException(
                    "-c cannot be combined with -s or -e. Containers cannot be ephemeral or"
                            + " sequential.");
        }
        if (request.has("t")) {
            if (ephemeral) {
                throw new ShellException("TTLs cannot be used with Ephemeral znodes");
            }
            if (request.has("c")) {
                throw new ShellException("TTLs cannot be used with Container znodes");
            }
            Duration ttl = ttl(request.arguments().value("t"));
            return sequential ? CreateMode.sequentialWithTtl(ttl) : CreateMode.withTtl(ttl);
        }
        if (request.has("c")) {
            return CreateMode.CONTAINER;
        }
        if (ephemeral) {
            return sequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
        }
        return sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    private static Duration ttl(String text) throws ShellException {
        long millis;
        try {
            millis = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ShellException("-t argument must be a long value");
        }
        if (millis <= 0 || millis > TTL_MAX) {
            throw new ShellException("ttl must be positive and cannot be larger than: " + TTL_MAX);
        }
        return Duration.ofMillis(millis);
    }

    /** From the second word, or from a file. */
    private static byte[] data(Request request) throws ShellException, IOException {
        String file = request.arguments().value("f");
        if (file == null) {
            return request.word(1).getBytes(StandardCharsets.UTF_8);
        }
        if (!file.equals(STANDARD_INPUT)) {
            return Files.readAllBytes(Path.of(file));
        }
        if (!request.connection().mayReadInput()) {
            throw new ShellException(
                    "standard input has the commands here; use -f - with zabra shell COMMAND");
        }
        return System.in.readAllBytes();
    }

    private static void set(Request request)
            throws ShellException, IOException, InterruptedException {
        String path = request.path(0);
        byte[] data = data(request);
        if (request.has("b")) {
            data = decoded(data);
        }
        int version = request.arguments().number("v", ZabraClient.ANY_VERSION);
        Stat stat = request.client().set(path, data, version).await();
        if (request.output().isAttended() && !request.has("f") && request.arguments().count() > 2) {
            request.output()
                    .note(
                            "Warning: only the first word was stored. Put data with spaces in"
                                    + " quotes.");
        }
        request.output().fact("path", path);
        if (request.has("s") || request.output().isJson()) {
            StatText.print(stat, request.output());
        }
    }

    /** Of base64, which may stand on several lines. */
    private static byte[] decoded(byte[] data) throws ShellException {
        String text = new String(data, StandardCharsets.UTF_8).replaceAll("\\s", "");
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new ShellException("the data is not base64: " + e.getMessage());
        }
    }

    private static void delete(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        int version = request.arguments().number("v", ZabraClient.ANY_VERSION);
        if (request.arguments().count() > 1) {
            request.output()
                    .note(
                            "'delete path [version]' has been deprecated. Please use 'delete [-v"
                                    + " version] path' instead.");
            version = Arguments.number(request.word(1), "version");
        }
        request.client().delete(path, version).await();
        request.output().fact("deleted", path);
    }

    private static void deleteAll(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        int size = request.arguments().number("b", BATCH);
        if (size == BATCH && deleteAtOnce(request.client(), path)) {
            request.output().fact("path", path);
            return;
        }
        Deque<String> paths = new ArrayDeque<>(TreeWalk.list(request.client(), path).reversed());
        Deque<Reply<?>> running = new ArrayDeque<>();
        ClientException refusal = null;
        while (!paths.isEmpty() || !running.isEmpty()) {
            if (!paths.isEmpty()) {
                running.add(request.client().multi(takeBatch(paths, size <= 0 ? BATCH : size)));
            }
            if (running.size() == BATCHES || paths.isEmpty()) {
                try {
                    running.remove().await();
                } catch (ClientException e) {
                    refusal = refusal == null ? e : refusal;
                }
            }
        }
        if (refusal != null) {
            request.output().note("Failed to delete some node(s) in the subtree!");
            request.output().note("First error: " + refusal.getMessage());
            request.output().fact("failure", refusal.getMessage());
        }
        request.output().fact("path", path);
    }

    /**
     * Returns false if the server does not offer or allow that. The ordinary deletes then report
     * any error.
     */
    private static boolean deleteAtOnce(ZabraClient client, String path)
            throws InterruptedException {
        try {
            boolean possible =
                    client.offersKeeperWrites().await() && client.exists(path).await().isPresent();
            if (possible) {
                client.deleteRecursive(path, Integer.MAX_VALUE).await();
            }
            return possible;
        } catch (ClientException e) {
            if (e.isUncertain()) {
                throw e;
            }
            return false;
        }
    }

    /** Takes the paths for one multi: at least one, and at most {@code size}. */
    private static List<Operation> takeBatch(Deque<String> paths, int size) {
        List<Operation> batch = new ArrayList<>();
        long bytes = 0;
        while (!paths.isEmpty() && batch.size() < size) {
            bytes += DELETE_BYTES + paths.peek().getBytes(StandardCharsets.UTF_8).length;
            if (bytes > BATCH_BYTES && !batch.isEmpty()) {
                break;
            }
            batch.add(new Operation.Delete(paths.remove(), ZabraClient.ANY_VERSION));
        }
        return batch;
    }

    private static void sync(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        int code;
        try {
            request.client().sync(path).orTimeout(SYNC_SECONDS, TimeUnit.SECONDS).get();
            code = 0;
        } catch (ExecutionException e) {
            code =
                    switch (e.getCause()) {
                        case ClientException refusal -> refusal.code().code();
                        case TimeoutException _ -> ErrorCode.OPERATIONTIMEOUT.code();
                        default -> ErrorCode.SYSTEMERROR.code();
                    };
        }
        request.output().line(code == 0 ? "Sync is OK" : "Sync has failed. rc=" + code);
        request.output().fact("synced", code == 0);
    }
}
