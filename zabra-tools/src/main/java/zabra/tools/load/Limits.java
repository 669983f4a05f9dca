package zabra.tools.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reports;
import zabra.admin.survey.Answer;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.tools.connect.AdminClient;

/** Lists and changes the limits of an ensemble. */
public record Limits(AdminClient servers) {
    private static final Call<Reports.Limits> REPORT = Operations.LIMITS.call();
    private static final int ATTEMPTS_MAX = 20;

    /** One row for each limit on each server. */
    public Result<EnsembleLoad.Limits> list() throws IOException, InterruptedException {
        var answers = servers.askAll(REPORT);
        return Result.of(answers, EnsembleLoad.limits(answers));
    }

    /** Returns the new {@link #list}. */
    public Result<EnsembleLoad.Limits> set(LimitRule rule)
            throws IOException, InterruptedException {
        return change(text -> LimitText.with(text, rule));
    }

    /** Returns the new {@link #list}. */
    public Result<EnsembleLoad.Limits> remove(String name)
            throws IOException, InterruptedException {
        return change(text -> {
            if (!LimitText.has(text, name)) {
                throw new IllegalArgumentException("there is no limit named " + name);
            }
            return LimitText.without(text, name);
        });
    }

    private Result<EnsembleLoad.Limits> change(UnaryOperator<String> edit)
            throws IOException, InterruptedException {
        var before = servers.askAll(REPORT);
        if (!servers.hasQuorum()) {
            throw new IOException("there is no quorum, so nothing was changed. See zabra status");
        }
        int version = write(edit);
        List<Answer<Reports.Limits>> after = new ArrayList<>();
        for (Answer<Reports.Limits> each : before) {
            after.add(each.isGood() ? awaitVersion(each.sid(), version) : each);
        }
        return Result.of(after, EnsembleLoad.limits(after));
    }

    private Answer<Reports.Limits> awaitVersion(long sid, int version) throws InterruptedException {
        var answer = servers.awaitAnswer(sid, REPORT, now -> now.version() >= version);
        return answer.report().filter(now -> now.version() < version).isEmpty()
                ? answer
                : Answer.failed(
                        sid,
                        answer.address(),
                        new AdminException(
                                AdminException.Kind.FAILED, "it has not applied the change yet"));
    }

    /** Returns the new version of the znode. */
    private int write(UnaryOperator<String> edit) throws IOException, InterruptedException {
        try {
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                OptionalInt version = write(servers.session(), edit);
                if (version.isPresent()) {
                    return version.getAsInt();
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        throw new IOException("others keep changing the limits; try again");
    }

    private static List<Acl> parentAcl(ZabraClient client) throws InterruptedException {
        try {
            return client.getAcl(LimitText.PARENT).await().acl();
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NOAUTH) {
                return Acl.READABLE;
            }
            throw e;
        }
    }

    /** Empty if somebody else has changed the limits meanwhile. */
    private static OptionalInt write(ZabraClient client, UnaryOperator<String> edit)
            throws InterruptedException {
        try {
            client.sync(LimitText.PATH).await();
            if (client.exists(LimitText.PATH).await().isEmpty()) {
                client.create(
                                LimitText.PATH,
                                edit.apply("").getBytes(StandardCharsets.UTF_8),
                                CreateMode.PERSISTENT,
                                parentAcl(client))
                        .await();
                return OptionalInt.of(0);
            }
            Znode old = client.get(LimitText.PATH).await();
            String text = old.data() == null ? "" : new String(old.data(), StandardCharsets.UTF_8);
            byte[] edited = edit.apply(text).getBytes(StandardCharsets.UTF_8);
            return OptionalInt.of(
                    client.set(LimitText.PATH, edited, old.stat().version()).await().version());
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NODEEXISTS || e.code() == ErrorCode.BADVERSION) {
                return OptionalInt.empty();
            }
            throw e;
        }
    }
}
