package zabra.tools.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.admin.operations.Operations;
import zabra.admin.reports.AccessReports.Member;
import zabra.admin.survey.AccessSurvey;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.peer.access.StoredAccess;
import zabra.protocol.ErrorCode;
import zabra.protocol.Stat;
import zabra.tools.connect.AdminClient;

/** Reads and changes the access rules of an ensemble. */
public final class AccessAdmin {
    private static final int POLLS_MAX = 50;

    /** A silent member makes each poll take seconds. */
    private static final int SLOW_POLLS_MAX = 3;

    private static final Duration POLL_PAUSE = Duration.ofMillis(100);

    /** Makes the next content of the znode, or refuses. */
    private interface Edit {
        StoredAccess apply(StoredAccess old) throws IOException, InterruptedException;
    }

    /**
     * A change that is stored.
     *
     * @param survey of the members after the change
     * @param behind the servers that have answered without the change
     */
    public record Change(
            StoredAccess before, StoredAccess now, AccessSurvey survey, List<Long> behind) {}

    private final AdminClient servers;
    private final AccessLine line;

    public AccessAdmin(AdminClient servers, AccessLine line) {
        this.line = line;
        this.servers = servers;
    }

    /** Asks all members. */
    public AccessSurvey survey() throws IOException, InterruptedException {
        if (servers.looksInSession()) {
            catchUp();
        }
        return new AccessSurvey(servers);
    }

    private void catchUp() throws IOException, InterruptedException {
        servers.callAnywhere(Operations.APPLIES_RULES.call());
        servers.session().sync(StoredAccess.PATH).await();
    }

    private static String text(Znode znode) {
        byte[] data = znode.data();
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }

    /** Begins the record, unless it has begun. */
    public Change watch(long nowMillis) throws IOException, InterruptedException {
        return change(old -> old.watchedSince() != 0 ? old : withoutTrial(old).watching(nowMillis));
    }

    public Change forget() throws IOException, InterruptedException {
        return tidy(change(old -> withoutTrial(old).watching(0)));
    }

    /** Empty rules end the rehearsal. */
    public Change rehearse(Optional<String> rules) throws IOException, InterruptedException {
        return tidy(change(old -> withoutTrial(old).rehearsing(rules)));
    }

    /**
     * Enforces the rules on trial.
     *
     * @param down members that need not answer, if they serve no clients
     */
    public Change apply(String rules, Duration timeout, Set<Long> down)
            throws IOException, InterruptedException {
        return change(old -> {
            if (withoutTrial(old).confirmed().equals(Optional.of(rules))) {
                return old;
            }
            requireAllMembers(survey(), down);
            return old.trying(rules, timeout.toMillis());
        });
    }

    private static void requireAllMembers(AccessSurvey survey, Set<Long> down) throws IOException {
        for (Member member : survey.members()) {
            long sid = member.server();
            if (!member.hasAnswered() && survey.serves(sid)) {
                throw new IOException(
                        "server "
                                + sid
                                + " would ignore the rules, or its quorum port cannot be reached ("
                                + member.silence()
                                + "). Every member must run Zabra. Nothing was"
                                + " changed");
            }
            if (!member.hasAnswered() && !down.contains(sid)) {
                throw new IOException(
                        "server "
                                + sid
                                + " does not answer ("
                                + member.silence()
                                + "), so it may ignore the rules. Start it. If it is down and runs"
                                + " Zabra, add --without "
                                + sid
                                + ". Nothing was changed");
            }
        }
    }

    public Change confirm() throws IOException, InterruptedException {
        return change(old -> withTrial(old).confirming());
    }

    public Change revert() throws IOException, InterruptedException {
        return change(old -> withTrial(old).reverted());
    }

    /** Removes the rules in force. It also replaces a znode that cannot be read. */
    public Change off() throws IOException, InterruptedException {
        return tidy(change(StoredAccess::withoutRules, true));
    }

    /** Any other change would make the trial last longer. */
    private StoredAccess withoutTrial(StoredAccess stored) throws IOException {
        if (stored.trial().isPresent()) {
            throw new IOException(
                    "rules are on trial. First keep them or revert them:\n  "
                            + line.of("confirm")
                            + "\n  "
                            + line.of("revert"));
        }
        return stored;
    }

    private StoredAccess withTrial(StoredAccess stored) throws IOException {
        if (stored.trial().isEmpty()) {
            throw new IOException(
                    "no rules are on trial. "
                            + (stored.confirmed().isPresent()
                                    ? "Confirmed rules are in force.\nTo see them, run:    "
                                            + line.of("rules")
                                            + "\nTo remove them, run: "
                                            + line.of("off")
                                    : "No rules are in force either. A trial reverts by itself when"
                                            + " its time is over"));
        }
        return stored;
    }

    private Change change(Edit edit) throws IOException, InterruptedException {
        return change(edit, false);
    }

    private Change change(Edit edit, boolean replacesAnything)
            throws IOException, InterruptedException {
        catchUp();
        ZabraClient client = servers.session();
        Znode znode =
                client.exists(StoredAccess.PATH).await().isEmpty()
                        ? null
                        : client.get(StoredAccess.PATH).await();
        Optional<StoredAccess> readable =
                znode == null ? Optional.of(StoredAccess.NONE) : parse(znode);
        if (readable.isEmpty() && !replacesAnything) {
            throw new IOException(
                    StoredAccess.PATH
                            + " has content that this release of zabra access has not written."
                            + " To replace that content, run: "
                            + line.of("off"));
        }
        StoredAccess before = readable.orElse(StoredAccess.NONE);
        StoredAccess now = edit.apply(before);
        long zxid = znode == null ? -1 : znode.stat().mzxid();
        if (!now.equals(before) || readable.isEmpty()) {
            zxid = write(now, znode == null ? -1 : znode.stat().version()).mzxid();
        }
        return await(before, now, zxid);
    }

    private static Optional<StoredAccess> parse(Znode znode) {
        try {
            return Optional.of(StoredAccess.parse(text(znode)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * @param version -1 to create the znode
     */
    private Stat write(StoredAccess stored, int version) throws IOException, InterruptedException {
        ZabraClient client = servers.session();
        byte[] data = stored.text().getBytes(StandardCharsets.UTF_8);
        try {
            if (version >= 0) {
                return client.set(StoredAccess.PATH, data, version).await();
            }
            client.multi(
                            List.of(
                                    create(StoredAccess.PATH, data),
                                    create(StoredAccess.CHILD, new byte[0])))
                    .await();
            return client.get(StoredAccess.PATH).await().stat();
        } catch (ClientException e) {
            boolean refused = e.code() == ErrorCode.NODEEXISTS || e.code() == ErrorCode.BADVERSION;
            throw new IOException(
                    (refused
                                    ? "the rules have just changed, perhaps because a trial has"
                                            + " reverted. This command has changed nothing"
                                    : e.getMessage() + ". The change may have been stored")
                            + ". To see what is in force, run: "
                            + line.show(),
                    e);
        }
    }

    /**
     * Deletes the znode if it holds nothing. After a rollback to ZooKeeper, no ordinary client
     * could.
     */
    private Change tidy(Change change) throws IOException, InterruptedException {
        if (!change.now().equals(StoredAccess.NONE)) {
            return change;
        }
        ZabraClient client = servers.session();
        try {
            Znode znode = client.get(StoredAccess.PATH).await();
            if (text(znode).equals(StoredAccess.NONE.text())) {
                Operation delete = new Operation.Delete(StoredAccess.PATH, znode.stat().version());
                client.multi(
                                znode.stat().numChildren() == 0
                                        ? List.of(delete)
                                        : List.of(
                                                new Operation.Delete(StoredAccess.CHILD, -1),
                                                delete))
                        .await();
            }
        } catch (ClientException e) {
            // With these errors, the znode is gone or holds something.
            if (!Set.of(ErrorCode.NONODE, ErrorCode.BADVERSION, ErrorCode.NOTEMPTY)
                    .contains(e.code())) {
                throw new IOException(
                        "the change is stored, but "
                                + StoredAccess.PATH
                                + " may remain: "
                                + e.getMessage()
                                + ". Run the command again",
                        e);
            }
        }
        return change;
    }

    private static Operation create(String path, byte[] data) {
        return new Operation.Create(path, data, CreateMode.PERSISTENT, StoredAccess.ACL);
    }

    /** Waits until each member that answers has applied the change. */
    private Change await(StoredAccess before, StoredAccess now, long zxid)
            throws IOException, InterruptedException {
        for (int poll = 1; ; poll++) {
            AccessSurvey survey;
            try {
                survey = new AccessSurvey(servers);
            } catch (IOException e) {
                throw new IOException(
                        "the change is stored, but the members could not be asked: "
                                + e.getMessage(),
                        e);
            }
            List<Long> behind =
                    survey.members().stream()
                            .filter(member -> member.hasAnswered() && member.state().zxid() < zxid)
                            .map(Member::server)
                            .toList();
            if (behind.isEmpty() || poll >= (survey.isComplete() ? POLLS_MAX : SLOW_POLLS_MAX)) {
                return new Change(before, now, survey, behind);
            }
            Thread.sleep(POLL_PAUSE);
        }
    }
}
