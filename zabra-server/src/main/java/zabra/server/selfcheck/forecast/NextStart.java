package zabra.server.selfcheck.forecast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.KeyChange;
import zabra.admin.reports.NextFlags;
import zabra.admin.verdict.Findings;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.UsersDirectory;
import zabra.network.tls.Certificates;
import zabra.server.config.ConfigChange;
import zabra.server.config.ConfigException;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.LoadedConfig;
import zabra.server.config.Proof;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.data.DataVolumes;
import zabra.server.data.ServerStorage;
import zabra.server.run.StartException;
import zabra.server.serving.ports.ServerLogins;
import zabra.server.serving.start.JvmFiles;
import zabra.server.serving.start.NeededPort;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartInputs;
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

    private static final String CHECK_DNS = "Check the name servers and /etc/hosts.";

    private static final long LOGIN_RETRY_MILLIS = 3_600_000;

    private final PresentSettings present;

    /** As at the start. */
    private final ServerConfig running;

    private final ServerStatus status;
    private final ServerStorage storage;
    private final Certificates certificates;
    private final ChangeProofs proofs;

    // As the start has found them.
    private final List<Optional<Object>> directories;
    private final NextProcess process;

    /** A failed login may lock an account, so the same files and keys are seldom tried again. */
    private List<Object> triedLogins;

    private long triedMillis;
    private ServerLogins nextLogins;
    private Optional<IOException> loginFailure = Optional.empty();

    public NextStart(
            PresentSettings present,
            ServerStatus status,
            ServerStorage storage,
            Certificates certificates,
            NextProcess process,
            ChangeProofs proofs) {
        this.present = present;
        this.proofs = proofs;
        running = present.get();
        this.status = status;
        this.storage = storage;
        this.certificates = certificates;

        directories =
                List.of(
                        identity(running.dirs().snapshotFiles()),
                        identity(running.dirs().logFiles()));
        this.process = process;
        List<Object> inputs = loginInputs(running);
        // Somebody may have changed the logins while the start loaded the data.
        triedLogins = StartFiles.logins(running, false).equals(logins()) ? inputs : List.of();
        nextLogins = present.inputs().logins();
    }

    /**
     * @param pending empty if the start would fail
     */
    private record Attempt(List<Finding> found, Optional<ChangeProofs.Pending> pending) {}

    /** At least one finding. */
    List<Finding> check() {
        proofs.begin();
        Attempt last = attempt();
        for (int i = 1; i < ATTEMPTS && !last.found.isEmpty(); i++) {
            last = attempt();
        }
        List<Finding> found = new ArrayList<>(last.found);
        last.pending.map(proofs::run).ifPresent(found::addAll);
        List<String> blockers = process.blockers();
        if (!blockers.isEmpty()) {
            found.add(
                    Findings.restartFails(
                            "the last zabra check on its machine has found "
                                    + String.join(", ", blockers),
                            Findings.CHECK_AGAIN));
        }
        // Reports only the failure, because the other findings would advise a restart.
        Optional<Finding> failure =
                found.stream().filter(one -> one.is(FindingKind.RESTART_FAILS)).findFirst();
        if (failure.isPresent()) {
            return List.of(failure.get());
        }
        return found.isEmpty()
                ? List.of(FindingKind.RESTART.fine("Each server would restart as it runs now."))
                : found;
    }

    /** See {@link ChangeProofs#isCallingMembers}. */
    boolean isCallingMembers() {
        return proofs.isCallingMembers();
    }

    /** See {@link NextProcess#note}. */
    boolean note(NextFlags flags) {
        return process.note(flags);
    }

    private Attempt attempt() {
        try {
            return tryStart();
        } catch (ConfigException e) {
            if (e.kind() == ConfigException.Kind.MYID_MISSING
                    && Files.exists(running.dirs().data().resolve("myid"))) {
                return failed(
                        "the configuration moves dataDir, but the files are in "
                                + running.dirs().data(),
                        "Take that back, or move the files while the server is stopped.");
            }
            return failed(
                    "its configuration is refused: " + e.place(),
                    "Correct the file. zabra server --check zoo.cfg on its machine shows the whole"
                            + " error.");
        } catch (IOException | StorageException e) {
            return failed(FailureText.of(e), FindingKind.RESTART_FAILS.advice());
        }
    }

    private static Attempt failed(String why, String remedy) {
        return new Attempt(List.of(Findings.restartFails(why, remedy)), Optional.empty());
    }

    private Attempt tryStart() throws IOException, ConfigException {
        StartInputs now = present.inputs();
        NextProcess.Changes files = process.changes();
        List<Finding> found = new ArrayList<>();
        Map<String, Set<Proof>> changed = new TreeMap<>();
        Set<String> live = new TreeSet<>();
        ServerConfig next = running;
        boolean awaitsFlags = false;
        if (running.origin().isRepeatable()) {
            try {
                LoadedConfig loaded = files.read(running.origin());
                next = loaded.config();
                ConfigChange change = new ConfigChange(now.config(), loaded);
                changed.putAll(change.proofs());
                change.changes().stream()
                        .filter(key ->
                                key.state().equals(KeyChange.APPLIED)
                                        && files.otherFlags().isEmpty())
                        .forEach(key -> live.add(key.key()));
            } catch (ConfigException e) {
                found.add(unknownIfFlagsChanged(e, files));
                awaitsFlags = true;
            }
        } else if (running.origin().file().isPresent()) {
            found.add(
                    Findings.restartUnknown(
                            "its configuration has come through a pipe", "Start it with a file."));
        }
        certificates.tryNewFiles();
        next =
                trial(next)
                        .replace(Step.LOGINS, this::checkLogins)
                        .replace(Step.DATA, _ -> checkData().ifPresent(found::add))
                        .require();
        checkSameServer(next);
        changed.keySet().removeAll(movedPorts(next));
        if (hasOtherMembers(next)) {
            if (status.member().isPresent()) {
                found.add(Findings.otherMembersInFiles());
            } else {
                changed.put(SERVER_LINES, Set.of(Proof.NONE));
            }
        }
        if (!changed.isEmpty() || !found.isEmpty()) {
            checkNewPorts(next);
            widenedPorts(next)
                    .forEach(port ->
                            changed.put(port.name() + " to all addresses", Set.of(Proof.NONE)));
        }
        checkNames(next).ifPresent(found::add);
        for (Path file : StartFiles.changed(logins(), StartFiles.logins(next, false))) {
            changed.put("the logins in " + file, Set.of(Proof.MEMBERS, Proof.CLIENTS));
            if (logins().containsKey(file)) {
                live.add("the logins in " + file);
            }
        }
        files.flagsOfLogins(next).forEach(flag -> changed.put(flag, Set.of(Proof.NONE)));
        Optional<Finding> unchecked = checkProcess(files, changed);
        // Reports the changed flags once: a refused configuration already asks for a check.
        if (!awaitsFlags) {
            unchecked.ifPresent(found::add);
        }
        found.addAll(differences(live, changed.keySet()));
        return new Attempt(
                found,
                Optional.of(
                        new ChangeProofs.Pending(now, new StartInputs(next, nextLogins), changed)));
    }

    /** Adds the changes that a check has tried. Returns a finding for those that no check has. */
    private Optional<Finding> checkProcess(
            NextProcess.Changes files, Map<String, Set<Proof>> changed) throws IOException {
        StartTrial.refuse(files.jvmProblems().stream().map(JvmFiles.Problem::text).findFirst());
        process.changedAgentFiles(files)
                .forEach(file -> changed.put(file.toString(), Set.of(Proof.NONE)));
        if (files.checked().isPresent()) {
            files.environment().forEach(file -> changed.put(file.toString(), Set.of(Proof.START)));
            files.program().stream()
                    .limit(1)
                    .forEach(_ -> changed.put("the jars or the JDK", Set.of(Proof.START)));
            files.untriedFlags().forEach(flag -> changed.put(flag, Set.of(Proof.NONE)));
        }
        return files.unchecked()
                .map(what ->
                        Findings.restartUnknown(what + " since the start", Findings.CHECK_THERE));
    }

    /** The running server has proved its volumes, and has read its certificates. */
    private StartTrial trial(ServerConfig next) {
        return new StartTrial(next, _ -> {})
                .replace(Step.VOLUMES, this::checkDirectories)
                .replace(Step.CERTIFICATES, config -> certificates.check(config.tlsPorts()))
                .replace(Step.VOTERS, this::checkVoters)
                .replace(Step.LOOPBACK, this::checkLoopback);
    }

    /** A server that does not serve may not have opened its ports yet. */
    private void checkLoopback(ServerConfig next) throws IOException {
        if (status.isServing()) {
            StartTrial.checkMoveToLoopback(next, _ -> {});
        }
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
        StartTrial.refuse(
                DataVolumes.lackOfRoom(
                                running.dirs(),
                                Optional.of(present.get()),
                                storage.tree().snapshotBytes())
                        .map(lack -> "only " + lack));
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
    private static Finding unknownIfFlagsChanged(ConfigException refusal, NextProcess.Changes files)
            throws ConfigException {
        if (files.environment().isEmpty()
                || files.checked().isPresent()
                || refusal.kind() != ConfigException.Kind.SETTING) {
            throw refusal;
        }
        return Findings.restartUnknown(
                "its configuration is refused with the old JVM flags: " + refusal.place(),
                Findings.CHECK_THERE);
    }

    private Map<Path, String> logins() {
        return present.inputs().logins().files();
    }

    private static List<Finding> differences(Set<String> reloaded, Set<String> all) {
        List<String> live = all.stream().filter(reloaded::contains).toList();
        List<String> fixed = all.stream().filter(name -> !reloaded.contains(name)).toList();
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
                            "To apply the change, restart this server:"
                                    + " docs/operations.md#restart-all-servers. If nobody meant it,"
                                    + " take it back."));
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
                    trial(next)
                            .without(
                                    Step.DIRECTORIES,
                                    Step.VOTERS,
                                    Step.LOOPBACK,
                                    Step.DATA,
                                    Step.LOG);
            if (!waits) {
                trial.without(
                        Step.CERTIFICATES,
                        Step.LOGINS,
                        Step.SHARED_PORTS,
                        Step.PORTS,
                        Step.ADDRESSES);
            }
            ServerConfig stored = trial.require();
            checkSameServer(stored);
            changed.removeAll(movedPorts(stored));
            if (hasOtherMembers(stored)) {
                changed.add(SERVER_LINES);
            }
            if (waits) {
                checkNewPorts(stored);
            }
        } catch (IOException | StorageException e) {
            throw new IOException(
                    "The server would not start with these files: " + FailureText.of(e), e);
        }
        process.changes().environment().forEach(file -> changed.add(file.toString()));
        return changed.stream()
                .map(key -> byKey.getOrDefault(key, KeyChange.waiting(key)))
                .toList();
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

    private static List<Object> loginInputs(ServerConfig config) {
        return List.of(
                StartFiles.logins(config, true),
                config.auth().sasl(),
                config.ensemble().flatMap(own -> own.ports().sasl()));
    }

    private void checkLogins(ServerConfig next) throws IOException {
        List<Object> inputs = loginInputs(next);
        if (!inputs.equals(triedLogins)
                || (loginFailure.isPresent()
                        && status.uptimeMillis() - triedMillis >= LOGIN_RETRY_MILLIS)) {
            triedLogins = inputs;
            triedMillis = status.uptimeMillis();
            try {
                nextLogins = ServerLogins.read(next);
                loginFailure =
                        nextLogins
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

    /** A member must come back as a member, and with its number. */
    private void checkSameServer(ServerConfig next) throws IOException {
        if (status.member().isEmpty()) {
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
    }

    /** The keys of the ports that a change of the members has moved already. */
    private Set<String> movedPorts(ServerConfig next) {
        if (status.member().isEmpty()) {
            return Set.of();
        }
        Member wanted = next.ensemble().orElseThrow().present();
        Member now = status.member().get().membership().members().get(status.serverId());
        return wanted.equals(now) && !wanted.equals(running.ensemble().orElseThrow().self())
                ? Set.of("clientPort", "secureClientPort")
                : Set.of();
    }

    private boolean hasOtherMembers(ServerConfig next) {
        if (status.member().isEmpty()) {
            return next.ensemble().isPresent();
        }
        Membership now = status.member().get().membership();
        return !next.ensemble().orElseThrow().membership().hasSameMembers(now);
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

    /**
     * The ports that the next start would open on all addresses, and this server has on one. No
     * trial can bind them, and another process may have them on another address.
     */
    private List<NeededPort> widenedPorts(ServerConfig next) {
        List<NeededPort> open = NeededPort.of(running);
        return NeededPort.of(next).stream()
                .filter(port ->
                        port.isWildcard()
                                && open.stream()
                                        .anyMatch(own -> own.overlaps(port) && !own.isWildcard()))
                .toList();
    }

    /**
     * A server cannot open its ports without the address of its own host. Without the address of
     * another member, the server may still rejoin, because that member can connect first.
     */
    private static Optional<Finding> checkNames(ServerConfig next) throws IOException {
        String lacking = ", and only this process has its address";
        StartTrial.refuse(
                next.ensemble()
                        .filter(own -> !own.ports().listenOnAll())
                        .flatMap(own -> failingHost(List.of(own.self())))
                        .map(host -> "DNS fails for " + host + lacking + ". " + CHECK_DNS));
        return next.ensemble()
                .flatMap(own -> failingHost(own.membership().members().values()))
                .map(host -> Findings.restartUnknown("DNS fails for " + host + lacking, CHECK_DNS));
    }

    private static Optional<String> failingHost(Collection<Member> members) {
        return members.stream()
                .flatMap(member -> member.endpoints().stream())
                .map(Member.Endpoint::host)
                .filter(DnsFailures::contains)
                .findFirst();
    }
}
