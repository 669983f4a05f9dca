package zabra.cli.crash;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import picocli.CommandLine;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.ZabState;
import zabra.peer.limits.MemoryLimits;
import zabra.server.ServerEnvironment;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.data.DirectoryIdentity;
import zabra.server.data.DirectoryLocks;
import zabra.server.data.ServerStorage;
import zabra.server.data.WatchedLog;
import zabra.server.run.Fatal;
import zabra.server.serving.start.StartTrial;
import zabra.server.serving.start.StartTrial.Step;
import zabra.server.telemetry.events.ServerEvents;
import zabra.storage.FileSystemDisk;

/**
 * Member 1 of three on the mounted disk: its {@code zoo.cfg}, and what it finds when it starts.
 *
 * @param closedPorts the election ports of five members. The caller holds them, and does not listen
 */
record Installation(DataDirs dirs, List<Integer> closedPorts) {
    static final String CONFIG = "/conf/zoo.cfg";

    /**
     * What a start has found.
     *
     * @param damaged whether the server waits for a leader's state, because its own is damaged
     */
    record Start(String state, ZabState zab, boolean damaged) {}

    static Installation of(String dataLogDir, List<Integer> closedPorts) {
        return new Installation(
                new DataDirs(Path.of("/data/zk"), Path.of(dataLogDir), true), closedPorts);
    }

    /** The line of a member. No code connects to any port but that of the election. */
    String line(int sid) {
        return "server.%d=127.0.0.1:%d:%d;%d\n"
                .formatted(sid, sid, closedPorts.get(sid - 1), 10 + sid);
    }

    /** Writes {@code zoo.cfg} and {@code myid}. */
    void configure() throws IOException {
        Files.createDirectories(dirs.data());
        Files.writeString(dirs.data().resolve("myid"), "1\n");
        Files.createDirectories(Path.of(CONFIG).getParent());
        Files.writeString(
                Path.of(CONFIG),
                "initLimit=5\nsyncLimit=5\nreconfigEnabled=true\n"
                        + ("dataDir=" + dirs.data() + "\ndataLogDir=" + dirs.log() + "\n")
                        + (line(1) + line(2) + line(3)));
    }

    /** A member that has run in epoch 1, with two snapshots and three logs. */
    History install() throws IOException {
        configure();
        History history = new History(dirs).commit(2).snapshot().commit(2).commit(2);
        start();
        return history;
    }

    static ServerConfig read(Path file) throws IOException {
        try {
            return ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The members that a file names, whatever the data directory says. */
    static Membership membersIn(Path file) throws IOException {
        return read(file)
                .ensemble()
                .orElseThrow(() -> new IOException(file + " names no members"))
                .membership();
    }

    /** Does with the files what a start does, up to the first vote. */
    Start start() throws IOException {
        ServerConfig configured = read(Path.of(CONFIG));
        configured.dirs().create();
        ServerEvents events =
                new ServerEvents(
                        ServerEnvironment.system().clock(),
                        configured.monitor(),
                        MemoryLimits.ofHeap(64 << 20));
        WatchedLog watched = new WatchedLog(configured.dirs());
        try (DirectoryLocks _ = DirectoryLocks.take(configured.dirs(), watched, _ -> {})) {
            ServerConfig config =
                    new StartTrial(configured, _ -> {})
                            .without(Step.DIRECTORIES, Step.DATA, Step.ADDRESSES, Step.PORTS)
                            .require();
            DirectoryIdentity.check(config.dirs(), config.identity());
            CrashPoints.require(config.ensemble().isPresent(), "the member runs alone");
            ServerStorage storage =
                    new ServerStorage(config, FileSystemDisk::new, watched, events, new Fatal());
            ZabState zab = storage.member().state();
            boolean damaged = storage.stats().damage().isUnrepaired();
            String state =
                    "%s, epochs %d and %d, members %s of version %x"
                            .formatted(
                                    damaged ? "damaged data" : History.text(storage.tree()),
                                    zab.acceptedEpoch(),
                                    zab.currentEpoch(),
                                    config.ensemble().get().membership().members().keySet(),
                                    config.ensemble().get().membership().version());
            return new Start(state, zab, damaged);
        } finally {
            events.close();
        }
    }

    /** Runs a command of {@code zabra}, and returns its output. Throws its message if it fails. */
    static String execute(CommandLine command, String... arguments) throws IOException {
        StringWriter err = new StringWriter();
        StringWriter out = new StringWriter();
        command.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        if (command.execute(arguments) != 0) {
            if (err.toString().contains("\tat ")) {
                throw new IllegalStateException("a stack trace: " + err);
            }
            throw new IOException(err.toString().strip().lines().toList().getLast());
        }
        return out.toString();
    }

    /** The paths in a directory whose names match; none if there is no such directory. */
    static List<Path> list(Path directory, String pattern) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(pattern)).toList();
        }
    }

    /** The snapshots and logs, with any prefix. */
    List<Path> dataFiles() throws IOException {
        return Stream.concat(
                        list(dirs.snapshotFiles(), ".*snapshot\\.\\p{XDigit}+").stream(),
                        list(dirs.logFiles(), ".*log\\.\\p{XDigit}+").stream())
                .toList();
    }
}
