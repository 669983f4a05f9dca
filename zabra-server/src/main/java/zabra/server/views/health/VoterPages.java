package zabra.server.views.health;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import zabra.admin.survey.Survey;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.SrvrClient;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpClient;
import zabra.network.tls.Certificates;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.TlsConfig;

/**
 * Asks the other voters for their health pages. Any thread.
 *
 * @param self the number of this server
 * @param port where every server serves its health pages
 */
public record VoterPages(long self, Membership membership, int port, HttpClient client) {
    /** Name resolution has no timeout of its own. */
    private static final int ANSWER_MILLIS = 4_000;

    /** For the health pages of servers that have these settings. */
    public static HttpClient client(TlsConfig tls, Certificates certificates) {
        return tls.readers()
                .map(options ->
                        HttpClient.secure(certificates.of(options), tls.pages().takesPlain()))
                .orElseGet(HttpClient::plain);
    }

    /** Each voter's answer by server id; empty if it gave none. May block for seconds. */
    Map<Long, Optional<HttpAnswer>> ask(String path) {
        return askAll(voter -> page(voter, path), Optional.empty());
    }

    /** Whether each voter serves. May block for seconds. */
    public Map<Long, Readiness> readiness() {
        return askAll(
                voter -> page(voter, "/readyz").map(Readiness::of).orElseGet(() -> bySrvr(voter)),
                Readiness.AWAY);
    }

    private Optional<HttpAnswer> page(Member voter, String path) {
        return client.get(host(voter), port, path);
    }

    /** ZooKeeper has no health pages, so this asks at the plain client port of the server line. */
    private static Readiness bySrvr(Member voter) {
        return voter.client()
                .map(address -> new PeerAddress(host(voter), address.port()))
                .flatMap(new SrvrClient(Optional.empty())::ask)
                .map(Readiness::ofSrvr)
                .orElse(Readiness.AWAY);
    }

    private static String host(Member voter) {
        return voter.endpoints().getFirst().host();
    }

    private <T> Map<Long, T> askAll(Function<Member, T> question, T noAnswer) {
        Map<Long, Member> members = membership.members();
        return Survey.askEach(
                membership.voters().stream().filter(sid -> sid != self).toList(),
                sid ->
                        Survey.within(
                                ANSWER_MILLIS, noAnswer, () -> question.apply(members.get(sid))));
    }
}
