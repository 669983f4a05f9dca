package zabra.interop.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.cli.InProcess;
import zabra.interop.server.Await;
import zabra.interop.wire.Handshake;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.OpCode;

/** Types the console blocks of three pages on one ensemble, and compares what they print. */
final class EverydayOutputsTest extends ThreeServers {
    private static final String STATUS = "status.md";
    private static final String LOAD = "load.md";
    private static final String ACCESS = "access.md";

    /** A busy machine must not move the leader. The administrator's password is secret. */
    private static final String SETTINGS =
            """
            maxSessionTimeout=600000
            failover.timeoutMs=0
            autopurge.purgeInterval=1
            db.autocreate=agreed
            cluster.name=orders
            member.admit=listed
            status.accept=tls-off,capacity-disk
            4lw.commands.whitelist=srvr,mntr,conf,cons,safe
            load.administrators=digest:ops:w4PIv8/Wzcq4qj4/MfEQ8pvUSS4=
            """;

    /** The session in the commands of the page about load. */
    private static final String SHOWN_SESSION = "0x[0-9a-f]+";

    private static final String VERSION = "(?<=Zabra )[0-9a-f]{7,}\\S*|(?<=Zabra )unknown";
    private static final String AGE = "\\d+ (s|minutes)\\b";

    /** A server that joins after the first write lacks the oldest log. */
    private static final String OLDEST_LOG = "(?<=the files of server )\\d";

    private static final String RATES =
            "(?m)^ *[\\d,.]+ +\\d+% +[\\d,.]+ +[\\d,.]+ \\w*B"
                    + "|[\\d,.]+(?= s:| requests/s| writes/s)|[\\d,.]+ \\w*B(?=/s)";

    /** The lines of status, check and top on a machine whose disk is nearly full. */
    private static final Pattern DISK_WARNINGS =
            Pattern.compile(
                    "(?m)^.*\\[capacity-disk]\\n"
                            + "|^ +warning +The disk of .*\\n +-> .*\\n"
                            + "|^Warning for server \\d: The disk of\\s(.+\\n)+\\n");

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long RETRY_NANOS = 200_000_000;
    private static final long PAUSE_NANOS = 20_000_000;
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    private final List<RawClient> clients = new ArrayList<>();
    private final Set<String> typed = new TreeSet<>();
    private final Map<String, String> words = new TreeMap<>();
    private String session = "";
    private boolean diskIsFull;

    @AfterEach
    void closeClients() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void thePagesShowWhatTheCommandsPrint() throws Exception {
        startEnsemble();
        showHealth();
        showLoad();
        showAccess();
        stop(2);
        await(STATUS, "risk", VERSION, AGE, OLDEST_LOG);
        for (String page : List.of(STATUS, LOAD, ACCESS)) {
            assertThat(MarkedBlock.of(page, "console"))
                    .allMatch(block -> typed.contains(page + block.label()), "is typed");
        }
    }

    private void startEnsemble() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            String zone = "member.zone=" + "abc".charAt(sid - 1);
            configure(sid, line(1) + line(2) + line(3) + SETTINGS + zone);
        }
        Files.writeString(place(1).resolve("admin.auth"), "digest:ops:secret\n");
        for (String file : List.of("zoo.cfg", "admin.auth", "access.rules", "store")) {
            words.put(file, place(1).resolve(file).toString());
        }
        Files.createDirectory(place(1).resolve("store"));
        words.put("zk1:2181", address(1));
        start(1, 2, 3);
        for (int sid = 1; sid <= 3; sid++) {
            try (var client = client(sid)) {
                client.sync("/").await();
            }
        }
        create(1, "/old-app");
        create(1, "/old-app/settings");
        succeed("zabra ensemble lead 3 zoo.cfg");
        succeed("zabra backup zoo.cfg --to store --once");
    }

    private void showHealth() throws IOException {
        await(STATUS, "status", VERSION, AGE, OLDEST_LOG);
        await(STATUS, "ensemble", VERSION);
        await(STATUS, "check");
    }

    private void showLoad() throws Exception {
        RawClient batch = connect(2, "127.0.0.41");
        batch.succeed(Request.auth("digest", "bob:secret".getBytes(UTF_8)));
        session = "0x" + Long.toHexString(batch.session().id());
        RawClient web = connect(1, "127.0.0.42");
        RawClient waiter = connect(3, "127.0.0.43");
        for (String path : List.of("/batch", "/batch/jobs", "/batch/lock", "/web", "/web/flags")) {
            batch.succeed(Request.create(path, new byte[100], 0));
        }
        web.succeed(Request.ofPath(OpCode.SYNC, "/"));
        Request enter = Request.create("/batch/lock/lock-", new byte[0], EPHEMERAL_SEQUENTIAL);
        batch.succeed(enter);
        waiter.succeed(enter);
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Void> load = thread.submit(() -> makeLoad(batch, web, done));
            try {
                await(LOAD, "top", RATES);
                await(LOAD, "session", RATES);
            } finally {
                done.set(true);
            }
            load.get();
        }
        once(LOAD, "report");
        once(LOAD, "limit");
        once(LOAD, "remove");
        await(LOAD, "who");
        once(LOAD, "expire");
        assertThat(succeed("zabra who /batch/lock zoo.cfg")).doesNotContain(session);
        assertThat(succeed("zabra top --view ended -s zk1:2181 --auth-file admin.auth"))
                .containsPattern(session + " +operator.*digest:bob");
        web.closeSession();
        waiter.closeSession();
    }

    private static Void makeLoad(RawClient batch, RawClient web, AtomicBoolean done)
            throws IOException {
        while (!done.get()) {
            for (int i = 0; i < 40; i++) {
                batch.succeed(Request.read(OpCode.GET_CHILDREN, "/batch/jobs", false));
                if (i % 8 == 0) {
                    web.succeed(Request.read(OpCode.GET_DATA, "/web/flags", false));
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return null;
    }

    private void showAccess() throws IOException {
        String seconds = "\\b(\\d+[ms])+\\b";
        succeed("zabra shell --local zoo.cfg deleteall /batch");
        succeed("zabra shell --local zoo.cfg deleteall /web");
        RawClient solr = connect(1, "127.0.0.11");
        RawClient billing = connect(2, "127.0.0.21");
        once(ACCESS, "watch");
        work(solr, "/solr");
        work(billing, "/billing");
        await(ACCESS, "uses", seconds);
        once(ACCESS, "suggest", seconds);
        await(ACCESS, "unused", seconds);
        once(ACCESS, "rehearse");
        RawClient stranger = connect(2, "127.0.0.66");
        Request read = Request.read(OpCode.GET_DATA, "/billing", false);
        stranger.succeed(read);
        await(ACCESS, "rehearsal", seconds);
        once(ACCESS, "apply");
        stranger.call(read);
        Await.until(
                "the refusal is listed",
                PATIENCE,
                () -> succeed("zabra access zoo.cfg").contains("Refused since the last apply:\n"));
        once(ACCESS, "confirm");
        await(ACCESS, "explain");
    }

    private static void work(RawClient application, String path) throws IOException {
        application.succeed(Request.create(path, new byte[1], 0));
        application.succeed(Request.create(path + "/task", new byte[1], 0));
        application.succeed(Request.setData(path + "/task", new byte[2], -1));
        application.succeed(Request.read(OpCode.GET_DATA, path + "/task", false));
        application.succeed(Request.delete(path + "/task", -1));
    }

    /** An application with an address of its own. */
    private RawClient connect(int sid, String from) throws IOException {
        int port = Integer.parseInt(address(sid).substring("127.0.0.1:".length()));
        Socket socket = new Socket("127.0.0.1", port, InetAddress.getByName(from), 0);
        socket.setTcpNoDelay(true);
        clients.add(RawClient.over(socket));
        clients.getLast().handshake(Handshake.fresh(600_000));
        return clients.getLast();
    }

    /** Types a block that changes something. */
    private void once(String page, String label, String... varying) throws IOException {
        String real = type(page, label);
        shown(page, label, real).varying(varying).check(real);
    }

    /** Types a block that only reads, until the servers have reached the state that it shows. */
    private void await(String page, String label, String... varying) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < deadline) {
            String real = type(page, label);
            if (shown(page, label, real).varying(varying).matches(real)) {
                return;
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
        once(page, label, varying);
    }

    /** The pages show a release on a disk with room. This build and this machine may differ. */
    private ShownOutput shown(String page, String label, String real) throws IOException {
        ShownOutput shown = ShownOutput.of(page, label);
        if (real.contains("Zabra unknown")) {
            shown = shown.without("All servers have the same version");
        }
        return diskIsFull ? shown.without("full disk").without("The disk of") : shown;
    }

    private String type(String page, String label) throws IOException {
        typed.add(page + label);
        StringBuilder output = new StringBuilder();
        for (MarkedBlock block : MarkedBlock.of(page, "console")) {
            if (block.label().equals(label)) {
                for (String command : block.commands().lines().toList()) {
                    output.append(run(command).output());
                }
            }
        }
        String real =
                output.toString()
                        .replace(place(1).resolve("data").toString(), "/var/lib/zookeeper")
                        .replace(words.get("zoo.cfg"), "zoo.cfg");
        diskIsFull = DISK_WARNINGS.matcher(real).find();
        return DISK_WARNINGS.matcher(real).replaceAll("");
    }

    private String succeed(String command) throws IOException {
        InProcess result = run(command);
        assertThat(result.code()).as("%s: %s", command, result.output()).isZero();
        return result.output();
    }

    /** Runs {@code zabra}, also with {@code > FILE}, or {@code cat FILE}. */
    private InProcess run(String command) throws IOException {
        List<String> line =
                Stream.of(command.replaceAll(SHOWN_SESSION, session).split(" ", -1))
                        .map(word -> words.getOrDefault(word, word))
                        .toList();
        if (line.getFirst().equals("cat")) {
            return new InProcess(0, Files.readString(place(1).resolve(line.getLast())));
        }
        assertThat(line).startsWith("zabra");
        if (!line.contains(">")) {
            return InProcess.run(line.subList(1, line.size()));
        }
        InProcess result = InProcess.run(line.subList(1, line.indexOf(">")));
        Files.writeString(place(1).resolve(line.getLast()), result.output());
        return new InProcess(result.code(), "");
    }
}
