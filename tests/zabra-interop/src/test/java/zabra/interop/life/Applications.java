package zabra.interop.life;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.interop.life.LatchLoad.Line;
import zabra.interop.server.JavaCommand;

/** The canary and Curator's latches on the clients' machine, and what both have seen. */
final class Applications {
    /** The canary's name for the times in which no server took writes. */
    static final String ENSEMBLE = "ensemble";

    /** The canary's name for its session that moves between the servers. */
    static final String APPLICATION = "application";

    /** An outage counts from the canary's last attempt, which may precede its cause. */
    private static final long ROUND_MILLIS = 250;

    private final InstalledEnsemble ensemble;
    private final Program canary;
    private final Program curator;

    /** The canary names all machines, because each becomes a member at some time. */
    Applications(InstalledEnsemble ensemble) throws IOException {
        this.ensemble = ensemble;
        Site site = ensemble.site();
        String line =
                "exec zabra canary --json --tls tls --chart canary.svg -s "
                        + site.connectString(SecuredEnsemble.MACHINES);
        canary = ensemble.launch(ensemble.shell(Site.CLIENTS, line), "canary.log");
        Map<String, String> properties = site.clientProperties(Site.CLIENTS);
        properties.put("zookeeper.client.secure", "true");
        properties.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        properties.put("zookeeper.ssl.keyStore.location", "tls/client.pem");
        properties.put("zookeeper.ssl.trustStore.location", "tls/ca.pem");
        List<String> command =
                JavaCommand.ofTest(
                        LatchLoad.class,
                        properties,
                        List.of(site.connectString(ensemble.members())));
        curator = ensemble.launch(site.command(Site.CLIENTS, command), "curator.log");
    }

    /** Waits until each Curator client and the canary write, and a client has held the latch. */
    void awaitWork() {
        long now = System.currentTimeMillis();
        ensemble.await("the canary writes", () -> writes(APPLICATION));
        ensemble.await("a client holds the latch", () -> !since(now, LatchLoad.TERM).isEmpty());
        for (int id = 0; id < LatchLoad.CLIENTS; id++) {
            String parent = LatchLoad.parent(id);
            ensemble.await(
                    "a client writes below " + parent,
                    () ->
                            since(now, LatchLoad.ACKNOWLEDGED).stream()
                                    .anyMatch(line -> line.text().startsWith(parent)));
        }
    }

    /** The canary announces an outage after three seconds, and reports it when it is over. */
    private boolean writes(String place) throws IOException {
        return lastTime("waiting", place) <= lastTime("outage", place);
    }

    private long lastTime(String kind, String place) throws IOException {
        return canaryEvents(kind)
                .filter(event -> event.path("place").asText().equals(place))
                .mapToLong(event -> event.path("time").asLong())
                .max()
                .orElse(0);
    }

    /** Curator's events of that kind. */
    List<Line> since(long millis, String kind) throws IOException {
        return Line.all(curator, kind).stream().filter(line -> line.time() >= millis).toList();
    }

    private Stream<JsonNode> canaryEvents(String kind) throws IOException {
        return canary.lines().stream()
                .filter(line -> line.startsWith("{\"event\":\"" + kind + "\""))
                .map(Result::json);
    }

    /**
     * The longest outage that has begun in the period. The canary reports none below 250 ms. A
     * pause of the canary counts, too, because it may hide an outage.
     */
    Duration longestOutage(String place, long fromMillis, long toMillis) throws IOException {
        return longest(event -> event.path("place").asText().equals(place), fromMillis, toMillis);
    }

    /** The same for a session that has waited at any server without a disconnection. */
    Duration longestStall(long fromMillis, long toMillis) throws IOException {
        return longest(event -> event.path("reason").asText().isEmpty(), fromMillis, toMillis);
    }

    private Duration longest(Predicate<JsonNode> counts, long fromMillis, long toMillis)
            throws IOException {
        long longest = 0;
        for (JsonNode event :
                Stream.concat(canaryEvents("outage").filter(counts), canaryEvents("paused"))
                        .toList()) {
            long millis = event.path("durationMillis").asLong();
            long begun = event.path("time").asLong() - millis;
            if (begun >= fromMillis - ROUND_MILLIS && begun <= toMillis) {
                longest = Math.max(longest, millis);
            }
        }
        return Duration.ofMillis(longest);
    }

    /** The clients that have lost a session. The canary's clients have the names of its places. */
    List<String> expiredSince(long millis) throws IOException {
        List<String> clients = new ArrayList<>();
        since(millis, LatchLoad.SESSION_LOST).forEach(line -> clients.add(line.text()));
        canaryEvents("expired")
                .filter(event -> event.path("time").asLong() >= millis)
                .forEach(event -> clients.add(event.path("place").asText()));
        return clients;
    }

    /** Returns the canary's summary. */
    JsonNode stopCanary() throws IOException, InterruptedException {
        canary.stop();
        return canaryEvents("summary").findFirst().orElseThrow();
    }

    void stopCurator() throws InterruptedException {
        curator.kill();
    }
}
