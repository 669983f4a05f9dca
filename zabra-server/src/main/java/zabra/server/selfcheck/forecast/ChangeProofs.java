package zabra.server.selfcheck.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import zabra.admin.findings.Finding;
import zabra.admin.verdict.Findings;
import zabra.server.config.Proof;
import zabra.server.serving.start.StartInputs;

/**
 * Runs the {@link Proof} that each pending change has declared. A change without a proof makes the
 * next restart unknown. One thread at a time, except for {@link #isCallingMembers}.
 */
public final class ChangeProofs {
    private static final String ACCEPT =
            "If nobody meant the change, take it back. If you have checked the change yourself, add"
                    + " --accept=restart-unknown to zabra check, and restart the server while you"
                    + " watch.";

    /**
     * Why a restart may go wrong.
     *
     * @param text completes "A restart would fail: ", and names no client and no secret
     * @param isCertain whether the proof has seen the failure, and does not only lack evidence
     */
    public record Doubt(String text, boolean isCertain) {
        public static Doubt of(String text) {
            return new Doubt(text, false);
        }
    }

    /** Compares the settings of the next start with those of the running server. It may block. */
    public interface Prover {
        List<Doubt> doubts(StartInputs running, StartInputs next);
    }

    /**
     * What the next start would change.
     *
     * @param proofs by the name of each changed key, file or flag
     */
    record Pending(StartInputs running, StartInputs next, Map<String, Set<Proof>> proofs) {

        List<String> needing(Proof proof) {
            return proofs.keySet().stream()
                    .filter(name -> proofs.getOrDefault(name, Set.of()).contains(proof))
                    .toList();
        }

        /** Equal for two readings of the same files. */
        List<Object> identity() {
            return List.of(
                    proofs,
                    next.config().ensemble().map(own -> own.ports()),
                    next.logins().files());
        }
    }

    private final Optional<? extends Prover> members;
    private final Prover clients;
    private List<Object> lastCalled = List.of();
    private volatile boolean callingMembers;

    /**
     * @param members empty in a standalone server
     */
    public ChangeProofs(Optional<? extends Prover> members, Prover clients) {
        this.members = members;
        this.clients = clients;
    }

    /** Begins another test of the next start. */
    void begin() {
        callingMembers = false;
    }

    /**
     * Whether the running test calls the members for new changes. The last result is then outdated.
     */
    boolean isCallingMembers() {
        return callingMembers;
    }

    /** Empty if each change is proved. */
    List<Finding> run(Pending pending) {
        List<Finding> found = new ArrayList<>();
        List<String> unproved = pending.needing(Proof.NONE);
        if (!unproved.isEmpty()) {
            found.add(
                    Findings.restartUnknown(
                            "nothing proves the change of " + String.join(", ", unproved), ACCEPT));
        }
        found.addAll(run(clients, Proof.CLIENTS, pending));
        List<Object> changes =
                pending.needing(Proof.MEMBERS).isEmpty() ? List.of() : pending.identity();
        callingMembers = !changes.isEmpty() && !changes.equals(lastCalled);
        members.ifPresent(prover -> found.addAll(run(prover, Proof.MEMBERS, pending)));
        lastCalled = changes;
        return found;
    }

    private static List<Finding> run(Prover prover, Proof proof, Pending pending) {
        List<String> names = pending.needing(proof);
        if (names.isEmpty()) {
            return List.of();
        }
        String cause = "after the change of " + String.join(", ", names) + ", ";
        return prover.doubts(pending.running, pending.next).stream()
                .map(doubt ->
                        doubt.isCertain
                                ? Findings.restartFails(
                                        cause + doubt.text,
                                        "Take the change back, or follow the steps in"
                                                + " docs/security.md.")
                                : Findings.restartUnknown(cause + doubt.text, ACCEPT))
                .toList();
    }
}
