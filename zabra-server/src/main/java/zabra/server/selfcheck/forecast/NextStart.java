package zabra.server.selfcheck.forecast;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.KeyChange;
import zabra.admin.verdict.Findings;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.UsersDirectory;
import zabra.network.tls.Certificates;
import zabra.server.config.ConfigChange;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigSource;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.data.ServerStorage;
import zabra.server.run.StartException;
import zabra.server.serving.ports.ServerLogins;
import zabra.server.serving.start.JvmFiles;
import zabra.server.serving.start.NeededPort;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartTrial;
import zabra.server.serving.start.StartTrial.Step;
import zabra.server.telemetry.status.ServerStatus;
import zabra.storage.DirectoryLock;
import zabra.storage.FailureText;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;

/**
 * Finds out whether this server would come back as it runs now. It runs the {@link StartTrial} on
 * today's files, but changes nothing and reads no data. One thread at a time, except for {@link
 * #checkFiles}.
 */
public final class NextStart {
    private static final String SERVER_LINES = "the server lines";

    /** The server may replace a file during an attempt. */
    private static final int ATTEMPTS = 3;

    private static final long LOGIN_RETRY_MILLIS = 3_600_000;

    private final PresentSettings present;

    /** As at the start. */
    private final ServerConfig running;

    private final ServerStatus status;
    private final ServerStorage storage;
    private final Certificates certificates;

    private final Optional<ConfigSource> source;

    // As the start has found them.
    private final List<Optional<Object>> directories;
    private final Map<Path, String> environment;

    private final List<Path> program;
    private final List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();

    /** A failed login may lock an account, so the same files and keys are seldom tried again. */
    private List<Object> triedLogins;

    private long triedMillis;
    private Optional<IOException> loginFailure = Optional.empty();

    public NextStart(
            PresentSettings present,
            ServerStatus status,
            ServerStorage storage,
            Certificates certificates) {
        this.present = present;
        running = present.get();
        this.status = status;
        this.storage = storage;
        this.certificates = certificates;
        source = running.monitor().source();
        directories =
                List.of(
                        identity(running.dirs().snapshotFiles()),
                        identity(running.dirs().logFiles()));
        environment = StartFiles.environment(source.flatMap(ConfigSource::file));

        program = StartFiles.program();
        triedLogins = List.of(StartFiles.logins(running, true), Set.of());
    }

    /** At least one finding. */
    List<Finding> check() {
        List<Finding> found = attempt();
        for (int i = 1; i < ATTEMPTS && !found.isEmpty(); i++) {
            found = attempt();
        }
        return found.isEmpty()
                ? List.of(FindingKind.RESTART.fine("Each server would restart as it runs now."))
                : found;
    }

    private List<Finding> attempt() {
        try {
            return tryStart();
        } catch (ConfigException e) {
            if (e.kind() == ConfigException.Kind.MYID_MISSING
                    && Files.exists(running.dirs().data().resolve("myid"))) {
                return fails(
                        "the configuration moves dataDir, but the files are in "
                                + running.dirs().data(),
                        "Take that back, or move the files while the server is stopped.");
            }
            return fails(
                    "its configuration is refused: " + e.place(),
                    "Correct the file. zabra server --check zoo.cfg on its machine shows the whole"
                            + " error.");
        } catch (IOException | StorageException e) {
            return fails(FailureText.of(e), FindingKind.RESTART_FAILS.advice());
        }
    }

    private static List<Finding> fails(String why, String remedy) {
        return List.of(
                FindingKind.RESTART_FAILS.found(
                        "A restart would fail: " + why + (why.endsWith(".") ? "" : "."), remedy));
    }

    private List<Finding> tryStart() throws IOException, ConfigException {
        List<Finding> found = new ArrayList<>();
        ServerConfig next = running;
        Set<String> changed = new TreeSet<>();
        Set<String> live = new TreeSet<>();
        if (source.filter(ConfigSource::isRepeatable).isPresent()) {
            try {
                LoadedConfig loaded = source.get().readAgain();
                next = loaded.config();
                for (KeyChange change : new ConfigChange(present.get(), loaded).changes()) {
                    changed.add(change.key());
                    if (change.state().equals(KeyChange.APPLIED)) {
                        live.add(change.key());
                    }
                }
            } catch (ConfigException e) {
                found.add(unknownIfFlagsChanged(e));
            }
        } else if (source.isPresent()) {
            found.add(
                    Findings.restartUnknown(
                            "its configuration has come through a pipe", "Start it with a file."));
        }
        next =
                trial(next)
                        .replace(Step.LOGINS, config -> checkLogins(config, Set.copyOf(changed)))
                        .replace(Step.DATA, _ -> checkData().ifPresent(found::add))
                        .require();
        compareMembers(next, changed);
        if (!changed.isEmpty()) {
            checkNewPorts(next);
        }
        checkNames(next);
        StartFiles.changed(logins(), StartFiles.logins(next, false))
                .forEach(file ->
                        (logins().containsKey(file) ? live : changed).add("the logins in " + file));
        changed.removeAll(live);
        found.addAll(differences(live, changed));
        if (changedEnvironment().isEmpty()) {
            StartTrial.refuse(
                    JvmFiles.problems(flags, System.getenv()).stream()
                            .map(JvmFiles.Problem::text)
                            .findFirst());
        }
        processChange()
                .ifPresent(what ->
                        found.add(
                                Findings.restartUnknown(
                                        what + " since the start",
                                        "Run zabra check zoo.cfg on its machine, and restart the"
                                            + " server while you watch. If nobody meant the change,"
                                            + " take it back.")));
        return found;
    }

    /** The running server has proved its volumes, and has read its certificates. */
    private StartTrial trial(ServerConfig next) {
        return new StartTrial(next, _ -> {})
                .replace(Step.VOLUMES, this::checkDirectories)
                .replace(Step.CERTIFICATES, config -> certificates.check(config.tlsPorts()))
                .replace(Step.VOTERS, this::checkVoters)
                .without(Step.LOOPBACK);
    }

    /** The other servers run with the present voters, so only a change needs a question. */
    private void checkVoters(ServerConfig next) throws IOException {
        if (!next.ensemble()
                .map(own -> own.membership().voters())
                .equals(status.member().map(own -> own.membership().voters()))) {
            StartTrial.checkVoters(next, present.get().tls(), certificates);
        }
    }

    private Optional<Finding> checkData() throws IOException {
        if (!status.isServing()) {
            return Optional.of(
                    Findings.restartUnknown(
                            "it does not serve, and may be replacing its files",
                            "Make it serve first."));
        }
        return storage.tryNextStart()
                ? Optional.empty()
                : Optional.of(
                        Findings.restartUnknown(
                                "a snapshot or a log has changed or vanished",
                                "Wait until the server has read or replaced these files. Its log"
                                        + " says what it finds."));
    }

    /** A new line may need a new flag, such as the JAAS file, which only the next process reads. */
    private Finding unknownIfFlagsChanged(ConfigException refusal) throws ConfigException {

        if (changedEnvironment().isEmpty() || refusal.kind() != ConfigException.Kind.SETTING) {
            throw refusal;
        }
        return Findings.restartUnknown(
                "its configuration is refused with the old JVM flags: " + refusal.place(),
                "Run zabra server --check zoo.cfg on its machine, which reads the new flags.");
    }

    private Map<Path, String> logins() {
        return present.inputs().logins().files();
    }

    private static List<Finding> differences(Set<String> live, Set<String> fixed) {
        List<Finding> found = new ArrayList<>();
        if (!live.isEmpty()) {
            found.add(
                    FindingKind.RESTART_DIFFERS.found(
                            "A reload or a restart would change " + String.join(", ", live) + "."));
        }
        if (!fixed.isEmpty()) {
            found.add(
                    FindingKind.RESTART_DIFFERS.found(
                            "A restart would change " + String.join(", ", fixed) + ".",
                            (fixed.contains(SERVER_LINES)
                                            ? "To change the members, follow"
                                                    + " docs/members.md#without-reconfiguration."
                                            : "To apply the change, restart this server:"
                                                    + " docs/operations.md#restart-all-servers.")
                                    + " If nobody meant it, take it back."));
        }
        return found;
    }

    /**
     * Fails if the changed files would prevent the next start. It leaves out the data, DNS and the
     * other servers, so that a reload works in an outage.
     *
     * @return the changes, with the server lines and the environment files
     */
    public List<KeyChange> checkFiles(ServerConfig next, List<KeyChange> keys) throws IOException {
        Map<String, KeyChange> byKey =
                keys.stream().collect(Collectors.toMap(KeyChange::key, change -> change));
        Set<String> changed = new TreeSet<>(byKey.keySet());
        try {
            boolean waits =
                    keys.stream().anyMatch(change -> change.state().equals(KeyChange.WAITING));
            StartTrial trial =
                    trial(next).without(Step.DIRECTORIES, Step.VOTERS, Step.DATA, Step.LOG);
            if (!waits) {
                trial.without(
                        Step.CERTIFICATES,
                        Step.LOGINS,
                        Step.SHARED_PORTS,
                        Step.PORTS,
                        Step.ADDRESSES);
            }
            ServerConfig stored = trial.require();
            compareMembers(stored, changed);
            if (waits) {
                checkNewPorts(stored);
            }
        } catch (IOException | StorageException e) {
            throw new IOException(
                    "The server would not start with these files: " + FailureText.of(e), e);
        }
        changedEnvironment().forEach(file -> changed.add(file.toString()));
        return changed.stream()
                .map(key -> byKey.getOrDefault(key, KeyChange.waiting(key)))
                .toList();
    }

    private List<Path> changedEnvironment() {
        return StartFiles.changed(
                environment, StartFiles.environment(source.flatMap(ConfigSource::file)));
    }

    private void checkDirectories(ServerConfig next) throws IOException {
        checkDirectory(
                "dataDir",
                running.dirs().snapshotFiles(),
                next.dirs().snapshotFiles(),
                directories.getFirst());
        checkDirectory(
                "dataLogDir",
                running.dirs().logFiles(),
                next.dirs().logFiles(),
                directories.getLast());
    }

    /** What only the next process could judge. */
    private Optional<String> processChange() {
        return changedEnvironment().stream()
                .map(file -> file + " has changed")
                .findFirst()
                .or(() ->
                        program.stream()
                                .filter(file -> !Files.isReadable(file))
                                .map(file -> file + " has vanished")
                                .findFirst());
    }

    /** Tells a directory from another one that has taken its name. Empty if it cannot be read. */
    private static Optional<Object> identity(Path directory) {
        try {
            Object key = Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
            return Optional.of(key == null ? directory.toRealPath() : key);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void checkDirectory(String key, Path used, Path next, Optional<Object> atStart)
            throws IOException {
        FileSystemDisk.checkReachable(next);
        if (!identity(next).equals(atStart)) {
            throw new IOException(
                    used.equals(next)
                            ? used
                                    + " is no longer the directory that the server has opened. Put"
                                    + " that directory or its volume back"
                            : "the configuration moves "
                                    + key
                                    + " to "
                                    + next.getParent()
                                    + ", but the files are in "
                                    + used.getParent()
                                    + ". Take that back, or move the files while the server is"
                                    + " stopped");
        }
        DirectoryLock.checkReadable(next);
    }

    private void checkLogins(ServerConfig next, Set<String> changed) throws IOException {
        List<Object> inputs = List.of(StartFiles.logins(next, true), changed);
        if (!inputs.equals(triedLogins)
                || (loginFailure.isPresent()
                        && status.uptimeMillis() - triedMillis >= LOGIN_RETRY_MILLIS)) {
            triedLogins = inputs;
            triedMillis = status.uptimeMillis();
            try {
                loginFailure =
                        ServerLogins.read(next)
                                .servers()
                                .flatMap(QuorumLogins::ownLoginProblem)
                                .filter(_ -> !StartFiles.logins(next, false).equals(logins()))
                                .map(problem ->
                                        new IOException(
                                                "servers with the same logins would refuse it. "
                                                        + problem));
            } catch (StartException e) {
                // Strangers may see a finding.
                loginFailure =
                        Optional.of(
                                e.getCause() instanceof UsersDirectory.WrongFileException wrong
                                        ? new IOException(wrong.withoutUser())
                                        : e);
            }
        }
        if (loginFailure.isPresent()) {
            throw loginFailure.get();
        }
    }

    private void compareMembers(ServerConfig next, Set<String> changed) throws IOException {
        if (status.member().isEmpty()) {
            next.ensemble().ifPresent(_ -> changed.add(SERVER_LINES));
            return;
        }
        EnsembleConfig member =
                next.ensemble()
                        .orElseThrow(() ->
                                new IOException("it would run alone. Put its server lines back"));
        long sid = status.serverId();
        if (member.sid() != sid) {
            throw new IOException(
                    "it would be server "
                            + member.sid()
                            + ". Write "
                            + sid
                            + " into its file myid");
        }
        Membership now = status.member().get().membership();
        if (!member.membership().hasSameMembers(now)) {
            changed.add(SERVER_LINES);
        }
        if (member.present().equals(now.members().get(sid))
                && !member.present().equals(running.ensemble().orElseThrow().self())) {
            // A change of the members has moved these ports already.
            changed.removeAll(Set.of("clientPort", "secureClientPort"));
        }
    }

    private void checkNewPorts(ServerConfig next) throws IOException {
        List<NeededPort> open = NeededPort.of(running);
        for (NeededPort port : NeededPort.of(next)) {
            int number = port.address().getPort();
            boolean isNew =
                    port.isOnThisMachine()
                            && number != status.clientPort()
                            && number != status.secureClientPort()
                            && open.stream().noneMatch(port::overlaps);
            Optional<String> taken = isNew ? port.bindError() : Optional.empty();
            if (taken.isPresent()) {
                throw new IOException(port + " cannot be opened: " + taken.get());
            }
        }
    }

    private static void checkNames(ServerConfig next) throws IOException {
        Optional<String> problem =
                next.ensemble().stream()
                        .flatMap(own -> own.membership().members().values().stream())
                        .flatMap(member -> member.endpoints().stream())
                        .map(Member.Endpoint::host)
                        .filter(DnsFailures::contains)
                        .findFirst();
        if (problem.isPresent()) {
            throw new IOException(
                    "DNS fails for "
                            + problem.get()
                            + ", and only this process has its address. Check the name servers");
        }
    }
}
