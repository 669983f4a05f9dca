package zabra.server.health;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.http.HttpAnswer;
import zabra.network.http.HttpClient;

/** Asks the other voters for their health pages, on the port that all servers share. Any thread. */
public final class VoterPages {
    /** Name resolution has no timeout of its own. */
    private static final int ANSWER_MILLIS = 4_000;

    private final long self;
    private final Membership membership;
    private final int port;
    private final HttpClient client;

    /**
     * @param self the number of this server
     * @param port where every server serves its health pages
     */
    public VoterPages(long self, Membership membership, int port, HttpClient client) {
        this.self = self;
        this.membership = membership;
        this.port = port;
        this.client = client;
    }

    /** Each voter's answer by server id; empty if it gave none. May block for seconds. */
    Map<Long, Optional<HttpAnswer>> ask(String path) {
        Map<Long, CompletableFuture<Optional<HttpAnswer>>> asked = new TreeMap<>();
        for (long sid : membership.voters()) {
            if (sid != self) {
                asked.put(sid, ask(membership.members().get(sid), path));
            }
        }
        Map<Long, Optional<HttpAnswer>> answers = new TreeMap<>();
        asked.forEach((sid, answer) -> answers.put(sid, answer.join()));
        return answers;
    }

    private CompletableFuture<Optional<HttpAnswer>> ask(Member voter, String path) {
        String host = voter.endpoints().getFirst().host();
        return CompletableFuture.supplyAsync(
                        () -> client.get(host, port, path),
                        task -> Thread.ofVirtual().name("zabra-ask").start(task))
                .completeOnTimeout(Optional.empty(), ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }
}
