package zabra.admin.reports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import zabra.json.JsonRecords.Inline;
import zabra.json.JsonRecords.OrNull;
import zabra.peer.load.ClientInfo;

/**
 * The reports of one server, and their rows. The components are the fields of the JSON, so their
 * names and their order must stay. Times are milliseconds since 1970.
 */
public interface Reports {
    /** {@code address} is empty if the client is not connected to the reporting server. */
    record Client(
            String session, String address, List<String> identities, Optional<String> limitedBy) {
        public static Client of(ClientInfo client) {
            return new Client(
                    "0x" + Long.toHexString(client.sessionId()),
                    client.address(),
                    client.identities(),
                    Optional.ofNullable(client.limitedBy()));
        }
    }

    /** Amounts per second. The error is two standard deviations of the requests. */
    record Rates(double requests, double writes, double bytes, double error) {
        public Rates plus(Rates more) {
            return new Rates(
                    requests + more.requests,
                    writes + more.writes,
                    bytes + more.bytes,
                    Math.hypot(error, more.error));
        }
    }

    /** The report {@code /load}. */
    record Load(
            double seconds,
            Rates total,
            List<ClientLoad> clients,
            List<IdentityLoad> identities,
            List<PathLoad> paths,
            List<PathLoad> subtrees) {}

    record ClientLoad(@Inline Client client, String path, String operation, @Inline Rates rates) {}

    record IdentityLoad(String identity, @Inline Rates rates) {}

    record PathLoad(String path, @Inline Rates rates) {}

    /** The report {@code /subtrees}. */
    record Sizes(List<Size> largest, List<Watches> watched) {}

    record Size(String path, long znodes, long bytes) {}

    record Watches(String path, long watches) {}

    /** The report {@code /events}. */
    record Events(List<Slow> slow, List<Ended> ended, List<TimelineEntry> timeline) {}

    record Slow(
            @Inline Client client,
            long time,
            String operation,
            String path,
            long millis,
            String stage,
            long stageMillis) {}

    record Ended(
            @Inline Client client, long time, String reason, String detail, long lastConnected) {}

    /** The report {@code /limits}. */
    record Limits(int version, List<String> problems, List<Limit> limits) {}

    /** The keys of the maps are resources. {@code used} lacks those that are rates. */
    record Limit(
            String name,
            @OrNull String path,
            @OrNull String identity,
            @OrNull String address,
            boolean perSession,
            String mode,
            Map<String, Number> max,
            Map<String, Number> used,
            Map<String, Number> exceeded,
            @Inline LimitEffect effect) {}

    /**
     * What a limit does on one server. Older servers report no numbers.
     *
     * @param sessions how many sessions the limit matches now
     * @param passedEarly how many requests the limit has let pass before their turn
     * @param warning why the limit may match nobody
     */
    record LimitEffect(
            Optional<Long> sessions, Optional<Long> passedEarly, Optional<String> warning) {}

    /** The report {@code /capacity}. */
    record Capacity(List<Usage> capacity) {}

    /** Only an administrator gets the optional fields. */
    record Usage(
            String kind,
            Optional<String> subject,
            Optional<Long> used,
            Optional<Long> limit,
            Optional<String> unit,
            double share,
            boolean warning,
            String message,
            String advice,
            boolean replicated) {}

    /** The report {@code /znode}. {@code queueLength} is null if the children were not examined. */
    record Znode(
            boolean exists,
            @OrNull String pzxid,
            @OrNull Integer queueLength,
            List<Waiter> queue,
            @OrNull Client owner,
            long watcherCount,
            List<Watch> watchers) {}

    record Waiter(@Inline Client client, String name, String role, long since) {}

    record Watch(@Inline Client client, String kind) {}

    /** The report {@code /sessions}. {@code waitsFor} is null if the server cannot tell. */
    record Session(
            @Inline Client client,
            boolean connected,
            @OrNull List<String> waitsFor,
            @OrNull Integer timeoutMillis,
            long ephemeralCount,
            List<String> ephemerals) {}

    /** The report {@code /session-list}. */
    record SessionList(List<ListedSession> sessions, boolean more) {}

    record ListedSession(
            @Inline Client client,
            boolean connected,
            @OrNull Integer timeoutMillis,
            long ephemeralCount,
            Optional<Long> connectedSince) {}

    /** The report {@code /children}. {@code next} is -1 on the last page. */
    record ChildPage(List<String> children, long next) {}

    /** The report {@code /overview}. */
    record Overview(
            List<TimelineEntry> timeline,
            List<Usage> capacity,
            List<Map<String, Number>> samples) {}

    /** The report {@code /myid}. A standalone server has the id 1. */
    record ServerId(long id) {}

    /** No arguments, or an empty reply. */
    record None() {}

    None NONE = new None();
}
