package zabra.interop.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.simulator.operator.StoredTrees;
import zabra.simulator.procedure.Deployment;
import zabra.simulator.procedure.Procedure;
import zabra.simulator.procedure.Step;
import zabra.storage.FileSystemDisk;

/** Server processes of one product, on which a {@link Procedure} is played. */
final class RealDeployment implements Deployment, AutoCloseable {
    private static final int STAGING = Procedure.MACHINES + 1;
    private static final int SESSION_MILLIS = 10_000;
    private static final long POLL_MICROS = 10_000;
    private static final Pattern AWAITED = Pattern.compile("waits for servers? (\\d+(?:, \\d+)*)");
    private static final Pattern FOREIGN = Pattern.compile("This server ignores server (\\d+)");

    private final Path directory;
    private final Ensemble ensemble;
    private final ServerOptions options;
    private final List<RawClient> clients = new ArrayList<>();

    /** What each server's log had before its last start. */
    private final Map<Long, Integer> logStart = new HashMap<>();

    private final Set<Long> started = new TreeSet<>();
    private final Map<Long, List<Long>> configured = new HashMap<>();
    private final List<Set<Long>> reconfigs = new ArrayList<>();

    RealDeployment(Path directory, ServerKind kind, boolean reconfigEnabled) throws IOException {
        this.directory = directory;
        options =
                ServerOptions.defaults()
                        .with("initLimit", "10")
                        .with("syncLimit", "5")
                        .with("reconfigEnabled", "" + reconfigEnabled);
        ensemble =
                Ensemble.prepare(
                        directory,
                        Ensemble.all(kind, STAGING),
                        _ -> options,
                        List.of(),
                        RelayedNetwork.direct(STAGING));
    }

    private Member member(long sid) {
        return ensemble.member((int) sid);
    }

    private List<String> lines(List<Long> voters) {
        return voters.stream().map(sid -> ensemble.line(sid.intValue())).toList();
    }

    @Override
    public long nowMicros() {
        return System.nanoTime() / 1_000;
    }

    @Override
    public void runUntil(BooleanSupplier condition, long micros) {
        while (nowMicros() < micros && !condition.getAsBoolean()) {
            LockSupport.parkNanos(Math.min(POLL_MICROS, micros - nowMicros()) * 1_000);
        }
    }

    @Override
    public void start(long sid, List<Long> voters) {
        logStart.put(sid, logStart.containsKey(sid) ? member(sid).log().length() : 0);
        configure(sid, voters, options);
        member(sid).start(options);
        started.add(sid);
    }

    private void configure(long sid, List<Long> voters, ServerOptions own) {
        configured.put(sid, voters);
        try {
            member(sid)
                    .configure(own.with("standaloneEnabled", "" + voters.isEmpty()), lines(voters));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop(long sid) {
        if (started.remove(sid)) {
            member(sid).stop();
        }
    }

    @Override
    public void kill(long sid) {
        if (started.remove(sid)) {
            member(sid).kill();
        }
    }

    @Override
    public void wipe(long sid) {
        member(sid).wipe();
    }

    private Path files(long sid) {
        return member(sid).data().resolve("version-2");
    }

    @Override
    public void copy(long sid, String volume) {
        whileFrozen(sid, () -> copyFiles(files(sid), directory.resolve(volume)));
    }

    @Override
    public void whileFrozen(long sid, Runnable work) {
        boolean runs = started.contains(sid);
        if (runs) {
            member(sid).freeze();
        }
        work.run();
        if (runs) {
            member(sid).thaw();
        }
    }

    private static void copyFiles(Path from, Path to) {
        try (Stream<Path> files = Files.exists(from) ? Files.list(from) : Stream.empty()) {
            Files.createDirectories(to);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Zabra's commands back up and restore the files of both products. */
    @Override
    public void stage(long sid, String volume) throws IOException {
        Member staging = member(STAGING);
        staging.wipe();
        configure(STAGING, List.of((long) STAGING), options.with("reconfigEnabled", "false"));
        Path archive = directory.resolve(volume + ".zip");
        Files.write(archive, run(member(sid), "backup zoo.cfg"));
        byte[] plan = run(staging, "restore zoo.cfg --plan --from " + archive);
        Matcher command =
                Pattern.compile("zabra (restore .*--tree.*)")
                        .matcher(new String(plan, StandardCharsets.UTF_8));
        if (!command.find()) {
            throw new AssertionError("the plan has no command");
        }
        byte[] _ = run(staging, command.group(1));
        staging.start(options);
        staging.awaitServing(Ensemble.PATIENCE);
        if (!connect(STAGING).orElseThrow().create(Step.Stage.WRITE)) {
            throw new AssertionError("the restored copy takes no write:\n" + staging.log());
        }
        staging.kill();
        copy(STAGING, volume);
    }

    private static byte[] run(Member machine, String command) throws IOException {
        Process process =
                new ProcessBuilder(
                                JavaCommand.of(
                                        "zabra.cli.Main",
                                        Map.of(),
                                        128,
                                        List.of(command.split(" "))))
                        .directory(machine.directory().toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        process.getOutputStream().close();
        byte[] output = process.getInputStream().readAllBytes();
        if (process.onExit().join().exitValue() != 0) {
            throw new AssertionError("zabra " + command + " fails on " + machine);
        }
        return output;
    }

    @Override
    public void mount(long sid, String volume) {
        if (Files.exists(directory.resolve(volume))) {
            wipe(sid);
            copyFiles(directory.resolve(volume), files(sid));
        }
    }

    @Override
    public Optional<Client> connect(long sid) {
        try {
            clients.add(RawClient.connect(member(sid).port(), SESSION_MILLIS));
            return Optional.of(new Session(clients.getLast()));
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }

    private final class Session implements Client {
        private final RawClient client;

        Session(RawClient client) {
            this.client = client;
        }

        @Override
        public boolean create(String path) {
            try (client) {
                return client.call(Request.create(path, new byte[0], 0)).err() == 0;
            } catch (IOException lost) {
                return false;
            }
        }

        @Override
        public void reconfigure(List<Long> voters) {
            reconfigs.add(Set.copyOf(voters));
            try {
                client.enqueue(
                        -4,
                        Request.auth(
                                "digest",
                                ServerOptions.SUPER_AUTH.getBytes(StandardCharsets.UTF_8)));
                int _ = client.enqueue(Request.reconfig(String.join(",", lines(voters))));
                client.flush();
            } catch (IOException lost) {
                leave();
            }
        }

        @Override
        public void leave() {
            try {
                client.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public State state(long sid) {
        if (!member(sid).isAlive()) {
            if (started.contains(sid)) {
                throw new AssertionError(member(sid) + " has ended:\n" + member(sid).log());
            }
            return State.DOWN;
        }
        return switch (member(sid).mode()) {
            case "not there" -> State.STARTING;
            case "not serving" -> State.IMOK;
            default -> State.SERVING;
        };
    }

    @Override
    public Set<String> writes(long sid) throws IOException {
        if (state(sid) == State.SERVING) {
            try (RawClient client = RawClient.connect(member(sid).port(), SESSION_MILLIS)) {
                JuteReader reply =
                        client.succeed(Request.read(OpCode.GET_CHILDREN, "/", false)).reader();
                Set<String> writes = new TreeSet<>();
                for (int left = reply.readInt(); left > 0; left--) {
                    writes.add("/" + reply.readString());
                }
                writes.remove("/zookeeper");
                return writes;
            } catch (IOException servesNoMore) {
                return stored(sid);
            }
        }
        return stored(sid);
    }

    private Set<String> stored(long sid) throws IOException {
        if (!Files.exists(files(sid))) {
            return Set.of();
        }
        FileSystemDisk disk = FileSystemDisk.forReading(files(sid));
        return StoredTrees.writes(disk, disk);
    }

    /** From the log. Any list of voters that a client has asked for counts as known. */
    @Override
    public Excuse excuse(long sid) {
        String log = member(sid).log().substring(logStart.getOrDefault(sid, 0));
        String last =
                log.lines().filter(line -> line.contains(" voters answer")).reduce("", (_, b) -> b);
        List<Set<Long>> memberships = new ArrayList<>(reconfigs);
        memberships.add(Set.copyOf(configured.getOrDefault(sid, List.of())));
        return new Excuse(
                memberships,
                last.contains("This server does not vote"),
                numbers(AWAITED, last),
                numbers(FOREIGN, log));
    }

    private static Set<Long> numbers(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(", ")))
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    @Override
    public void close() throws IOException {
        ensemble.close();
        for (RawClient client : clients) {
            client.close();
        }
    }
}
