package zabra.tools.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.server.reports.Answer;
import zabra.server.reports.EnsembleLoad;
import zabra.server.reports.Result;

/** Lists and changes the limits of an ensemble. */
public record Limits(Servers servers) {
    private static final String REPORT = "/limits";
    private static final int ATTEMPTS_MAX = 20;
    private static final List<String> SCHEMES = List.of("digest", "ip", "san", "sasl", "x509");

    /** One row for each limit on each server. */
    public Result<EnsembleLoad.Limits> list() throws IOException, InterruptedException {
        List<Answer> answers = servers.askAll(REPORT);
        return Result.of(answers, EnsembleLoad.limits(answers));
    }

    /** Returns the new {@link #list}, with a warning if the limit seems to be mistyped. */
    public Result<EnsembleLoad.Limits> set(LimitRule rule)
            throws IOException, InterruptedException {
        Result<EnsembleLoad.Limits> result = change(text -> LimitText.with(text, rule));
        List<String> problems = new ArrayList<>(result.report().problems());
        if (rule.path() != null && rule.path().contains("*")) {
            problems.add("* is no wildcard in " + rule.path() + ". A path covers its subtree");
        }
        if (rule.identity() != null && !SCHEMES.contains(rule.identity().split(":", 2)[0])) {
            problems.add("the scheme of " + rule.identity() + " is none of " + SCHEMES);
        }
        return new Result<>(
                result.complete(),
                result.servers(),
                new EnsembleLoad.Limits(result.report().limits(), problems));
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
        List<Answer> before = servers.askAll(REPORT);
        List<ZabraClient> clients =
                before.stream().filter(Answer::isGood).map(servers::client).toList();
        try {
            for (int attempt = 1; !write(clients.getFirst(), edit); attempt++) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException("others keep changing the limits; try again");
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        for (ZabraClient client : clients) {
            // The report follows the sync in its session, and fails if that does.
            var _ = client.sync(LimitText.PATH);
        }
        List<Answer> after = servers.askAgain(before, REPORT);
        return Result.of(after, EnsembleLoad.limits(after));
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

    /** Returns false if somebody else has changed the limits meanwhile. */
    private static boolean write(ZabraClient client, UnaryOperator<String> edit)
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
            } else {
                Znode old = client.get(LimitText.PATH).await();
                client.set(
                                LimitText.PATH,
                                edit.apply(ServerSession.text(old))
                                        .getBytes(StandardCharsets.UTF_8),
                                old.stat().version())
                        .await();
            }
            return true;
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NODEEXISTS || e.code() == ErrorCode.BADVERSION) {
                return false;
            }
            throw e;
        }
    }
}
