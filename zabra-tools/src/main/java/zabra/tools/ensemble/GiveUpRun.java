package zabra.tools.ensemble;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;
import zabra.admin.reports.GiveUp;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Findings;
import zabra.admin.verdict.VoterWaits;
import zabra.protocol.Printable;
import zabra.protocol.Zxid;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.FoundMembers;

/** Lets the voters without data go on without absent voters. Only {@link #state} is thread-safe. */
public final class GiveUpRun {

    private final AdminClient servers;
    private final List<Long> absent;

    /** The servers that have got the order, or may have got it. */
    private final List<Long> told = new CopyOnWriteArrayList<>();

    /** The answers behind the last {@link #plan}. */
    private VoterWaits voters;

    public GiveUpRun(AdminClient servers, List<Long> absent) {
        this.servers = servers;
        this.absent = List.copyOf(absent);
    }

    /** Says what may be lost, or why the servers cannot go on. It changes nothing. */
    public ChangeRunner.DryRun plan() {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            return new ChangeRunner.DryRun(false, List.of(Printable.line(refusal.get())));
        }
        List<String> lines = new ArrayList<>();
        voters.running().forEach(voter -> lines.add(Printable.line(data(voter))));
        lines.add(
                "The ensemble goes on with the newest data of these servers. If none has data, it"
                        + " begins with an empty tree.");
        lines.add(
                "This loses each acknowledged write that is left only on %s. The running servers cannot tell how many there are."
                        .formatted(names()));

        lines.add(
                "If you can start %s now, do that instead, and you lose nothing."
                        .formatted(names()));
        return new ChangeRunner.DryRun(true, lines);
    }

    private String names() {
        return Findings.named("server", absent, "and");
    }

    private static String data(MemberStatus voter) {
        // Only the facts have the zxid of a server that does not serve.
        String has =
                voter.facts()
                        .map(facts -> facts.state().zxid())
                        .filter(zxid -> zxid >= 0)
                        .map(zxid ->
                                zxid == 0
                                        ? "has applied no transaction"
                                        : "has applied the transactions up to "
                                                + Zxid.toString(zxid))
                        .orElse("does not tell its last transaction");
        return "Server "
                + voter.sid()
                + voter.abstains()
                        .map(own -> " does not vote, because " + own.reason())
                        .orElse(" " + has)
                + ".";
    }

    /** Asks all members again. */
    private Optional<String> refusal() {
        FoundMembers found = servers.search();
        if (found.members().isEmpty()) {
            return Optional.of(
                    "No server tells the members of an ensemble. Give the zoo.cfg of a running"
                            + " member, as its user on its machine.");
        }
        voters = new VoterWaits(found.members(), found.servers());
        return voters.whyNotWithout(absent)
                .or(() ->
                        voters.waiting().stream()
                                .flatMap(one -> check(one.sid()).stream())
                                .findFirst());
    }

    private Optional<String> check(long sid) {
        try {
            return ask(sid, Operations.CHECK_GIVE_UP);
        } catch (AdminException e) {
            return Optional.of(failure(sid, e.getMessage()));
        }
    }

    /** Returns the refusal of that server. */
    private Optional<String> ask(long sid, Operation<List<Long>, GiveUp> operation)
            throws AdminException {
        GiveUp answer = servers.call(sid, operation.with(absent));
        return answer.succeeded() ? Optional.empty() : Optional.of(failure(sid, answer.text()));
    }

    private static String failure(long sid, String why) {
        return "Server " + sid + " cannot stop waiting: " + why + ".";
    }

    /** Tells each waiting voter, and returns when the ensemble serves. */
    public void apply(Duration timeout, Duration pause, Consumer<String> progress)
            throws IOException, InterruptedException {
        // An absent voter may have come back while the user read the question.
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            throw failed(refusal.get());
        }
        for (MemberStatus voter : voters.waiting()) {
            tell(voter.sid());
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            FoundMembers found = servers.search();
            if (Assessment.of(found.members(), found.servers(), Set.of()).quorum()) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                throw failed("The ensemble does not serve yet. See zabra status.");
            }
            progress.accept("Waiting until the ensemble serves");
            Thread.sleep(pause);
        }
    }

    private void tell(long sid) throws IOException {
        boolean isFirst = told.isEmpty();
        told.add(sid);
        Optional<String> refusal;
        try {
            refusal = ask(sid, Operations.GIVE_UP);
        } catch (AdminException e) {
            throw failed(failure(sid, e.getMessage()));
        }
        if (refusal.isPresent()) {
            told.remove(sid);
            // The first server's order can end the wait of the others.
            if (isFirst) {
                throw failed(refusal.get());
            }
        }
    }

    private IOException failed(String why) {
        return new IOException(Printable.line(why) + " " + state());
    }

    /** What has been changed so far. */
    public String state() {
        return told.isEmpty()
                ? "Nothing was changed"
                : "The order may still be in force on %s. A restart of such a server takes it back"
                        .formatted(Findings.named("server", told, "and"));
    }
}
