package zabra.peer.network;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.Notification;

/**
 * With {@code member.admit=listed}, admits only members and announced servers, and only from the
 * addresses of their lines. Loop only.
 */
final class JoinGate {
    private static final int ENTRIES_MAX = 256;
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Announced(Member server, long nanos) {}

    private final Supplier<Membership> membership;
    private final NetworkPorts ports;
    private final LinkedHashMap<Long, Announced> announced = new LinkedHashMap<>();

    /** The addresses from which somebody has connected, the latest last. */
    private final LinkedHashSet<String> callers = new LinkedHashSet<>();

    /** The address of each member's last probe. */
    private final Map<Long, String> probedFrom = new LinkedHashMap<>();

    /** A refused server tries again at once, so each refusal is logged once a minute. */
    private final Set<String> logged = new HashSet<>();

    private boolean listedOnly;
    private List<Member> futureMembers = List.of();

    JoinGate(Supplier<Membership> membership, NetworkPorts ports) {
        this.membership = membership;
        this.ports = ports;
    }

    /** Returns whether the gate has become stricter. */
    boolean setListedOnly(boolean next) {
        boolean stricter = next && !listedOnly;
        listedOnly = next;
        return stricter;
    }

    /** Returns whether the gate has become stricter. */
    boolean setFutureMembers(List<Member> next) {
        boolean stricter = listedOnly && !next.containsAll(futureMembers);
        futureMembers = next;
        return stricter;
    }

    /** Admits a future member for a minute. */
    void announce(Member server) {
        announced.putLast(server.sid(), new Announced(server, ports.loop().nanos()));
        if (announced.size() > ENTRIES_MAX) {
            announced.pollFirstEntry();
        }
    }

    void accepted(Wire wire) {
        callers.addLast(wire.remoteHost());
        if (callers.size() > ENTRIES_MAX) {
            callers.removeFirst();
        }
    }

    /**
     * Whether that member connects from the address of its line. If it has sent no probe with its
     * number, any connection from that address counts.
     */
    boolean hasSeen(long sid) {
        Set<String> addresses = probedFrom.containsKey(sid) ? Set.of(probedFrom.get(sid)) : callers;
        return listed(sid)
                .filter(server -> addresses.stream().anyMatch(address -> isAt(server, address)))
                .isPresent();
    }

    /**
     * Whether a server that claims this number may connect from this address. It logs a refusal.
     */
    boolean admits(long sid, String address) {
        if (!listedOnly) {
            return true;
        }
        Optional<Member> server = listed(sid);
        if (server.filter(known -> isAt(known, address)).isPresent()) {
            return true;
        }
        if (server.filter(this::awaitsDns).isPresent()) {
            // The first connection of a new server starts the look-up. That server tries again.
            return false;
        }
        logOnce(
                "Refusing server "
                        + sid
                        + " at "
                        + address
                        + ", because member.admit is listed: "
                        + server.map(known ->
                                        "its host "
                                                + known.endpoints().getFirst().host()
                                                + " does not have that address")
                                .orElse(
                                        "that server is no member. To admit it, run zabra ensemble"
                                                + " add. Without reconfigEnabled, add its line to"
                                                + " zoo.cfg on each server, and run zabra reload"));
        return false;
    }

    /** Judges a probe like a server that joins, and remembers the address of the probe. */
    boolean admitsProbe(long sid, String address) {
        probedFrom.put(sid, address);
        probedFrom.keySet().retainAll(membership.get().members().keySet());
        return admits(sid, address);
    }

    /** Anybody may ask who leads. But a vote with later members could make its sender a member. */
    boolean takesVote(long from, Notification vote) {
        if (!listedOnly || vote.config() == null || membership.get().members().containsKey(from)) {
            return true;
        }
        try {
            if (Membership.parse(vote.config()).version() <= membership.get().version()) {
                return true;
            }
            logOnce(
                    "Ignoring the later members that server "
                            + from
                            + " names, because member.admit is listed. If this server has missed"
                            + " that change, reload it with member.admit=any");
            return false;
        } catch (InvalidMembershipException e) {
            return false;
        }
    }

    Optional<Member> listed(long sid) {
        return Optional.ofNullable(membership.get().members().get(sid))
                .or(() -> futureMembers.stream().filter(each -> each.sid() == sid).findFirst())
                .or(() ->
                        Optional.ofNullable(announced.get(sid))
                                .filter(entry -> ports.loop().nanos() - entry.nanos < MINUTE_NANOS)
                                .map(Announced::server));
    }

    private boolean isAt(Member server, String address) {
        return server.endpoints().stream()
                .anyMatch(at -> ports.quorumDialer().hasAddress(at.host(), address));
    }

    private boolean awaitsDns(Member server) {
        return !server.endpoints().stream()
                .allMatch(at -> ports.quorumDialer().hasLookedUp(at.host()));
    }

    private void logOnce(String line) {
        if (logged.isEmpty()) {
            ports.loop().after(TimeUnit.MINUTES.toMillis(1), logged::clear);
        }
        if (logged.size() < ENTRIES_MAX && logged.add(line)) {
            ports.log().warn(line);
        }
    }
}
