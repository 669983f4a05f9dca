package zabra.tools.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.peer.access.StoredAccess;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;

/** Asks one server in a session, for what its four-letter words do not tell. */
final class SessionProbe {
    private final InetSocketAddress address;
    private final WordProbe words;
    private final ServerAnswers answers;

    SessionProbe(InetSocketAddress address, WordProbe words, ServerAnswers answers) {
        this.address = address;
        this.words = words;
        this.answers = answers;
    }

    /** Asks for what the words have not told. */
    void ask(SessionPool sessions, Purpose purpose) {
        if (answers.hidesFacts()
                && askFactsIn(sessions)
                && (purpose != Purpose.CHECK || answers.facts.isEmpty())) {
            return;
        }
        try {
            sessions.at(List.of(address)).run(Call.LOOK_MILLIS, client -> read(client, purpose));
        } catch (AdminException e) {
            // The server may require a login, or lack the znode. The values stay empty.
            noteLogin(e, sessions);
        }
    }

    /**
     * Returns false if the server has answered without its facts, so that other requests may work.
     */
    boolean askFactsIn(SessionPool sessions) {
        try {
            answers.take(
                    sessions.call(sessions.at(List.of(address)), Operations.FACTS.call()),
                    System.currentTimeMillis());
            return true;
        } catch (AdminException e) {
            noteLogin(e, sessions);
            return e.kind() != AdminException.Kind.NOT_ALLOWED;
        }
    }

    private void noteLogin(AdminException failure, SessionPool sessions) {
        answers.loginError =
                failure.kind() == AdminException.Kind.NO_LOGIN ? failure.getMessage() : "";
        if (!answers.loginError.isEmpty() && answers.hidesFacts() && sessions.hasLogin()) {
            answers.obstacle = Obstacle.LOGIN_REFUSED;
        }
    }

    private ServerAnswers read(ZabraClient client, Purpose purpose)
            throws IOException, InterruptedException {
        awaitLogin(client);
        long nowMillis = System.currentTimeMillis();
        answers.toldId = OptionalLong.of(Members.creator(client.sessionId()));
        if (answers.hidesFacts()
                && client.whoAmI().await().stream().allMatch(id -> id.scheme().equals("ip"))) {
            // The server hides its members from this address, and would count a refusal.
            return answers;
        }
        if (answers.membership.isEmpty() && !(answers.isZabra() && answers.isStandalone())) {
            answers.membership = Members.read(client.get(Members.CONFIG).await());
        }
        if (purpose == Purpose.CHECK) {
            Matcher own =
                    Pattern.compile(
                                    "sid=0x"
                                            + Long.toHexString(client.sessionId())
                                            + ",.*?est=(\\d+)")
                            .matcher(words.word("cons").text());
            if (own.find()) {
                answers.clockAheadMillis =
                        OptionalLong.of(Long.parseLong(own.group(1)) - nowMillis);
            }
            answers.hasLimits = !answers.isZabra() && exists(client, LimitText.PATH);
            answers.hasRules = !answers.isZabra() && exists(client, StoredAccess.PATH);
        }
        return answers;
    }

    private void awaitLogin(ZabraClient client) throws InterruptedException {
        try {
            // Access rules neither refuse nor record a whoAmI. Older ZooKeepers lack that request.
            (answers.isZabra() ? client.whoAmI() : client.exists("/")).await();
        } catch (ClientException e) {
            // A session that access rules refuse still tells which server this is.
            if (e.code() != ErrorCode.NOAUTH) {
                throw e;
            }
        }
    }

    private static boolean exists(ZabraClient client, String path) throws InterruptedException {
        try {
            return client.exists(path).await().isPresent();
        } catch (ClientException e) {
            // Only a znode that exists has an ACL.
            return e.code() == ErrorCode.NOAUTH;
        }
    }
}
