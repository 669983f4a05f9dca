package zabra.server.administration.reload;

import java.util.Optional;
import java.util.Set;
import zabra.admin.reports.Reload;
import zabra.admin.survey.Answer;
import zabra.server.serving.start.StartInputs;

/**
 * What a change of this server newly needs from each other member.
 *
 * @param plainText whether this server will have no certificate any more
 * @param noLogin whether this server will have no logins any more
 * @param droppedUsers logins that this server will refuse; the empty name stands for Kerberos
 * @param receivedBytes the length of a transaction; 0 if that length does not grow
 */
record MemberNeeds(
        boolean tls,
        boolean login,
        boolean plainText,
        boolean noLogin,
        Set<String> droppedUsers,
        long receivedBytes) {

    /**
     * @param ownBytesMax the longest transaction that this server's memory allows
     */
    static MemberNeeds of(StartInputs before, StartInputs after, long ownBytesMax) {
        LinkModes old = LinkModes.of(before.config());
        LinkModes next = LinkModes.of(after.config());
        int bytes = after.config().tree().prepare().txnBytesMax();
        boolean grows =
                bytes > before.config().tree().prepare().txnBytesMax()
                        || after.config().requests().frameBytesMax()
                                > before.config().requests().frameBytesMax();
        return new MemberNeeds(
                next.requiresTls() && !old.requiresTls(),
                next.requiresLogin() && !old.requiresLogin(),
                old.takesTls() && !next.takesTls(),
                before.logins().servers().isPresent() && after.logins().servers().isEmpty(),
                after.logins()
                        .servers()
                        .flatMap(own -> before.logins().servers().map(own::dropsUsersOf))
                        .orElse(Set.of()),
                grows ? Math.min(bytes, ownBytesMax) : 0);
    }

    boolean any() {
        return tls || login || plainText || noLogin || !droppedUsers.isEmpty() || receivedBytes > 0;
    }

    Optional<String> obstacle(Answer<Reload.Proof> answer) {
        String change = receivedBytes > 0 ? "a higher jute.maxbuffer" : "this step";
        return answer.report()
                .map(this::lack)
                .orElseGet(() ->
                        Optional.of(
                                "has not proved that it is ready for "
                                        + change
                                        + ": "
                                        + answer.problem()
                                        + ". Start that server if it is down."))
                .map(text -> "Server " + answer.sid() + " " + text);
    }

    private Optional<String> lack(Reload.Proof proof) {
        if (tls && !proof.tls()) {
            return Optional.of(
                    "still connects without TLS. Keep portUnification=true until every server runs"
                            + " with sslQuorum on. Reload that server first.");
        }
        if (login && proof.user().isEmpty()) {
            return Optional.of(
                    "does not log in yet. First reload quorum.auth.learnerRequireSasl=true on every"
                            + " server.");
        }
        if (plainText && proof.tls()) {
            return Optional.of(
                    "still connects with TLS. First set sslQuorum=false on every server.");
        }
        if (noLogin && proof.user().isPresent()) {
            return Optional.of(
                    "still logs in. First remove quorum.auth.learnerRequireSasl on every server.");
        }
        if (proof.user().filter(droppedUsers::contains).isPresent()) {
            return Optional.of(
                    "still uses a login that the new JAAS file changes or removes. See"
                            + " docs/reload.md#users-and-passwords");
        }
        if (proof.receivedBytesMax() < receivedBytes) {
            return Optional.of(
                    "has memory only for transactions of "
                            + proof.receivedBytesMax()
                            + " bytes, but jute.maxbuffer would allow "
                            + receivedBytes
                            + ". Choose a lower value, or give that server more heap.");
        }
        return Optional.of(proof.problem())
                .filter(text -> !text.isEmpty())
                .map(text -> "cannot open a new connection to this server: " + text + ".");
    }
}
