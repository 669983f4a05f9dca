package zabra.server.administration.reload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import zabra.admin.operations.AdminException;
import zabra.admin.reports.KeyChange;
import zabra.admin.reports.Reload;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.protocol.Id;
import zabra.server.config.ConfigException;
import zabra.server.config.ServerConfig;
import zabra.server.run.Loggers;
import zabra.server.selfcheck.forecast.Forecast;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartInputs;
import zabra.storage.FailureText;
import zabra.storage.StorageException;

/**
 * Reads the server's files again, and applies all live keys or none. Its methods block.
 * Thread-safe.
 */
public final class Reloader {
    private static final Logger LOG = Loggers.of(Reloader.class);
    private static final int TURN_SECONDS = 3;

    private final long sid;
    private final PresentSettings present;
    private final Forecast forecast;
    private final Optional<MemberProofs> proofs;
    private final ClientShutOut clients;
    private final ConnectedClients connected;
    private final Certificates certificates;
    private final Function<ServerConfig, List<String>> heapWarnings;
    private final Semaphore turn = new Semaphore(1, true);

    /** Whether the caller could still get the reply, and reload other members. */
    public interface CallerRight {
        /**
         * @param lapsed the identities that can no longer log in
         */
        boolean lastsWith(ServerConfig next, Set<Id> lapsed);
    }

    /**
     * @param proofs empty in a standalone server
     */
    public Reloader(
            long sid,
            PresentSettings present,
            Forecast forecast,
            Optional<MemberProofs> proofs,
            ClientShutOut clients,
            ConnectedClients connected,
            Certificates certificates,
            Function<ServerConfig, List<String>> heapWarnings) {
        this.sid = sid;
        this.present = present;
        this.forecast = forecast;
        this.proofs = proofs;
        this.clients = clients;
        this.connected = connected;
        this.certificates = certificates;
        this.heapWarnings = heapWarnings;
    }

    /** Says what {@link #reload} would do. */
    public Reload check(CallerRight keepsRight) throws AdminException {
        return inTurn(Optional.empty(), keepsRight);
    }

    /**
     * @param confirmation that of {@link #check}, or the empty string
     */
    public Reload reload(String confirmation, CallerRight keepsRight) throws AdminException {
        return inTurn(Optional.of(confirmation), keepsRight);
    }

    /** Answers another member that wants to reload. */
    public Reload.Proof proveTo(long member) throws AdminException {
        return proofs.orElseThrow(() ->
                        new AdminException(
                                AdminException.Kind.INVALID, "it is a standalone server"))
                .proveTo(member);
    }

    private Reload inTurn(Optional<String> confirmation, CallerRight keepsRight)
            throws AdminException {
        try {
            if (!turn.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS)) {
                throw new AdminException(
                        AdminException.Kind.FAILED, "another reload is running there");
            }
            try {
                return run(confirmation, keepsRight);
            } finally {
                proofs.ifPresent(MemberProofs::end);
                turn.release();
            }
        } catch (ConfigException e) {
            return refusal(e.mistakes());
        } catch (AdminException e) {
            throw e;
        } catch (IOException | StorageException e) {
            return refusal(List.of(FailureText.of(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException(AdminException.Kind.NO_ANSWER, "it was interrupted", e);
        }
    }

    private Reload run(Optional<String> confirmation, CallerRight keepsRight)
            throws IOException, ConfigException, InterruptedException {
        StartInputs before = present.inputs();
        ReloadPlan plan = ReloadPlan.read(before, forecast.nextStart());
        ServerConfig next = plan.next().config();
        if (!keepsRight.lastsWith(next, plan.users().removed())) {
            return refusal(
                    List.of(
                            "With these files, your login would be no administrator's. Run the"
                                + " command as the server's user, or first add the new login and"
                                + " then use it."));
        }
        List<String> obstacles =
                proofs.map(others -> others.obstacles(before, plan.next())).orElse(List.of());
        if (!obstacles.isEmpty()) {
            return refusal(obstacles);
        }
        List<String> risks = new ArrayList<>(LoweredProtections.between(before.config(), next));
        risks.addAll(plan.users().newPrivileges(connected.privileges()));
        risks.addAll(FutureMembers.risks(before, plan.next()));
        if (plan.looksCut()) {
            risks.add("The file ends inside a line, and has lost values. It may be half written.");
        }
        String expected = plan.confirmation();
        risks.addAll(clients.list(before.config(), next));
        List<String> leftBehind = connected.usersLeftBehind(before, plan.next());
        risks.addAll(leftBehind);
        proofs.ifPresent(others -> risks.addAll(others.disconnections(before, plan.next())));
        List<String> warnings = new ArrayList<>(heapWarnings.apply(next));
        warnings.removeAll(heapWarnings.apply(before.config()));
        warnings.addAll(plan.warnings());
        certificateProblem(next).ifPresent(warnings::add);
        Optional<String> unfinished = Optional.empty();
        if (confirmation.isPresent()) {
            if (!risks.isEmpty() && !confirmation.get().equals(expected)) {
                String error =
                        confirmation.get().isEmpty()
                                ? "This change needs a confirmation. Run zabra reload in a"
                                        + " terminal, or add --yes."
                                : "The files have changed since the confirmation. Reload again.";
                return new Reload(
                        sid,
                        file(),
                        List.of(),
                        warnings,
                        List.of(error),
                        risks,
                        expected,
                        unfinished);
            }
            plan.changes()
                    .forEach(change -> LOG.info("Reload, {}: {}", change.state(), change.text()));
            warnings.forEach(LOG::warn);
            leftBehind.forEach(LOG::warn);
            unfinished = apply(plan.next());
        }
        return new Reload(
                sid,
                file(),
                confirmation.isPresent()
                        ? plan.changes()
                        : plan.changes().stream().map(KeyChange::planned).toList(),
                warnings,
                List.of(),
                risks,
                expected,
                unfinished);
    }

    /** Users run a reload after they have copied new certificates, although these need none. */
    private Optional<String> certificateProblem(ServerConfig config) {
        try {
            certificates.check(config.tlsPorts());
            return Optional.empty();
        } catch (TlsException e) {
            return Optional.of("The server keeps its old certificates: " + e.getMessage());
        }
    }

    private Optional<String> apply(StartInputs next) throws InterruptedException {
        Runnable change =
                () -> {
                    present.replace(next);
                    connected.review();
                    clients.disconnect();
                };
        Optional<String> unfinished = Optional.empty();
        if (proofs.isPresent()) {
            unfinished = proofs.get().applyAndRejoin(next, change);
        } else {
            change.run();
        }
        forecast.reloaded();
        return unfinished;
    }

    private Reload refusal(List<String> errors) {
        return new Reload(
                sid, file(), List.of(), List.of(), errors, List.of(), "", Optional.empty());
    }

    private String file() {
        return present.get()
                .origin()
                .file()
                .map(path -> path.toAbsolutePath().toString())
                .orElse("");
    }
}
