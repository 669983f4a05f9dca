package zabra.server.serving.start;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import zabra.network.address.ResolvedName;
import zabra.network.tls.Certificates;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.TlsConfig;
import zabra.server.data.DataVolumes;
import zabra.server.data.DiskFactory;
import zabra.server.data.MissingLog;
import zabra.server.serving.ensemble.LoopbackPorts;
import zabra.server.serving.ports.ServerLogins;
import zabra.server.views.health.VoterLists;
import zabra.server.views.health.VoterPages;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;

/**
 * Says whether a server would start with a configuration. It changes no file, and opens no port.
 * The start itself, {@code zabra server --check}, {@code zabra check}, the status and a reload all
 * run these steps. A caller that holds better evidence for a step, such as open files, replaces
 * that step. One thread.
 */
public final class StartTrial {

    /** The steps, in their order. */
    public enum Step {
        /** No restore or rescue was interrupted. */
        RESTORE,
        /** This user can write or create the directories. */
        DIRECTORIES,
        CERTIFICATES,
        VOLUMES,
        LOGINS,
        /** The directory belongs to this server, and its stored members can be read. */
        MEMBERS,
        /**
         * No running server has a list of voters that differs too much. It asks the health ports.
         */
        VOTERS,

        /** No two servers of one machine need the same port. */
        SHARED_PORTS,
        /** It only warns, and may wait for DNS. */
        LOOPBACK,
        /** No two settings need the same port. */
        PORTS,
        /** The addresses belong to this machine. */
        ADDRESSES,
        /** The recorded transaction log is there. */
        DATA,
        /** The process can write its own log. Only the launcher knows that log. */
        LOG
    }

    /** Fails with an {@link IOException} or a {@link StorageException}. */
    public interface Action {
        void run(ServerConfig config) throws IOException;
    }

    /** Why a step has failed. */
    public record Problem(Step step, Exception cause) {}

    private final Map<Step, Action> steps = new EnumMap<>(Step.class);
    private ServerConfig config;
    private Optional<ServerLogins> logins = Optional.empty();

    public StartTrial(ServerConfig configured, Consumer<String> warnings) {
        this(configured, FileSystemDisk::new, warnings, warnings);
    }

    /**
     * The steps of a real start. The start has its certificates, and locks its directories. It
     * learns the results of the later steps when it opens its data and its ports.
     */
    public static StartTrial ofStart(
            ServerConfig configured,
            DiskFactory disks,
            Certificates certificates,
            Action lock,
            Logger log) {
        return new StartTrial(configured, disks, log::info, log::warn)
                .without(Step.DIRECTORIES, Step.CERTIFICATES)
                .replace(Step.VOLUMES, lock)
                .replace(Step.VOTERS, next -> checkVoters(next, next.tls(), certificates))
                .without(
                        Step.SHARED_PORTS,
                        Step.LOOPBACK,
                        Step.PORTS,
                        Step.ADDRESSES,
                        Step.DATA,
                        Step.LOG);
    }

    private StartTrial(
            ServerConfig configured,
            DiskFactory disks,
            Consumer<String> notes,
            Consumer<String> warnings) {
        config = configured;
        for (Step step : Step.values()) {
            steps.put(step, action(step, disks, notes, warnings));
        }
    }

    private Action action(
            Step step, DiskFactory disks, Consumer<String> notes, Consumer<String> warnings) {
        return switch (step) {
            case RESTORE -> next -> next.dirs().refuseInterrupted();
            case DIRECTORIES -> next -> next.dirs().verify();
            case CERTIFICATES -> next -> StartInputs.certificates(next).close();
            case VOLUMES -> next -> DataVolumes.check(next.dirs(), warnings);
            case LOGINS -> next -> readLogins(next, notes, warnings);
            case MEMBERS ->
                    next -> config = StartInputs.withStoredMembers(next, disks, notes, warnings);
            case VOTERS -> StartTrial::checkVoters;
            case SHARED_PORTS -> StartTrial::checkSharedPorts;
            case LOOPBACK ->
                    next -> next.ensemble().flatMap(LoopbackPorts::warning).ifPresent(warnings);
            case PORTS -> next -> checkPorts(NeededPort.of(next));
            case ADDRESSES -> next -> checkAddresses(NeededPort.of(next));
            case DATA -> StartTrial::checkData;
            case LOG -> _ -> refuse(ProcessLog.problem());
        };
    }

    public StartTrial replace(Step step, Action better) {
        steps.put(step, better);
        return this;
    }

    public StartTrial without(Step... left) {
        List.of(left).forEach(steps::remove);
        return this;
    }

    /** Runs all steps, also after a failure. */
    public List<Problem> run() {
        List<Problem> problems = new ArrayList<>();
        steps.forEach((step, action) -> {
            try {
                action.run(config);
            } catch (IOException | StorageException e) {
                problems.add(new Problem(step, e));
            }
        });
        return problems;
    }

    /** Runs the steps until one fails. Returns {@link #config}. */
    public ServerConfig require() throws IOException {
        for (Action action : steps.values()) {
            action.run(config);
        }
        return config;
    }

    /** With the stored members, if the trial has read them. */
    public ServerConfig config() {
        return config;
    }

    /** Empty unless the trial has read them. */
    public Optional<ServerLogins> logins() {
        return logins;
    }

    /** For an action that has only the text of its problem. */
    public static void refuse(Optional<String> problem) throws IOException {
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    private void readLogins(ServerConfig next, Consumer<String> notes, Consumer<String> warnings)
            throws IOException {
        logins = Optional.of(ServerLogins.read(next));
        logins.get().describe(next, notes, warnings);
    }

    private static void checkVoters(ServerConfig next) throws IOException {
        if (next.http().health().isListening()) {
            try (Certificates certificates = StartInputs.certificates(next)) {
                checkVoters(next, next.tls(), certificates);
            }
        }
    }

    /**
     * It leaves out a server with stored members, because that server may only have missed a
     * change.
     */
    public static void checkVoters(ServerConfig next, TlsConfig tls, Certificates certificates)
            throws IOException {
        int port = next.http().health().port();
        EnsembleConfig own = next.ensemble().orElse(null);
        if (own != null && port > 0 && !own.observer() && own.membership().version() == 0) {
            VoterLists.check(
                    own.membership(),
                    own.reconfiguration(),
                    new VoterPages(
                            own.sid(),
                            own.membership(),
                            port,
                            VoterPages.client(tls, certificates)));
        }
    }

    /**
     * Replaces {@link Step#LOOPBACK} while the server runs. It fails if a restart would move the
     * ports of that server to a loopback address. It only warns if the server listens there now.
     */
    public static void checkMoveToLoopback(ServerConfig next, Consumer<String> warnings)
            throws IOException {
        Optional<String> cause = next.ensemble().flatMap(LoopbackPorts::cause);
        if (cause.isEmpty()) {
            return;
        }
        if (NeededPort.of(next).stream()
                .filter(port -> port.name().equals(NeededPort.ELECTION))
                .allMatch(port -> port.bindError().isEmpty())) {
            throw new IOException(
                    "other machines could no longer connect to the server, because " + cause.get());
        }
        next.ensemble().flatMap(LoopbackPorts::warning).ifPresent(warnings);
    }

    private static void checkSharedPorts(ServerConfig next) throws IOException {
        if (next.ensemble().isPresent()) {
            SharedPorts.check(next.ensemble().get());
        }
    }

    private static void checkPorts(List<NeededPort> needed) throws IOException {
        for (NeededPort port : needed) {
            for (NeededPort earlier : needed.subList(0, needed.indexOf(port))) {
                if (port.address().getPort() > 0
                        && !earlier.name().equals(port.name())
                        && earlier.overlaps(port)) {
                    throw new IOException(port + " is also " + earlier);
                }
            }
        }
    }

    private static void checkAddresses(List<NeededPort> needed) throws IOException {
        for (NeededPort port : needed) {
            // Of several addresses for one port, a start needs only one.
            if (needed.stream()
                    .filter(same -> same.name().equals(port.name()))
                    .noneMatch(NeededPort::isOnThisMachine)) {
                String hint =
                        port.name().equals(NeededPort.QUORUM)
                                ? ": check the number in myid, and the server line with that number"
                                : "";
                throw new IOException(
                        port
                                + " is not an address of this machine"
                                + ResolvedName.note(port.address())
                                + hint);
            }
        }
    }

    private static void checkData(ServerConfig next) throws IOException {
        Optional<StorageException> missing = MissingLog.find(next.dirs());
        if (missing.isPresent()) {
            throw missing.get();
        }
    }
}
