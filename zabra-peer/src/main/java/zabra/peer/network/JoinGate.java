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

/** Decides by the {@link JoinRule} which servers may join. Loop only. */
final class JoinGate {
    private static final int ENTRIES_MAX = 256;
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int READING_PAUSE_MILLIS = 1_000;
    private static final String NO_MEMBER =
            "that server is no member. To admit it, run zabra ensemble add. Without"
                    + " reconfigEnabled, add its line to zoo.cfg on each server";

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

    private JoinRule rule = JoinRule.ANY;
    private List<Member> futureMembers = List.of();
    private Supplier<Optional<List<Member>>> file = Optional::empty;

    /** Whether the file is being read, or has just been read. */
    private boolean reading;

    JoinGate(Supplier<Membership> membership, NetworkPorts ports) {
        this.membership = membership;
        this.ports = ports;
    }

    /** Returns whether the gate has become stricter. */
    boolean setRule(JoinRule next) {
        boolean stricter = next.isStricterThan(rule);
        rule = next;
        return stricter;
    }

    void setFile(Supplier<Optional<List<Member>>> futureMembersInFile) {
        file = futureMembersInFile;
    }

    /** Returns whether the gate has become stricter. */
    boolean setFutureMembers(List<Member> next) {
        boolean stricter = rule != JoinRule.ANY && !next.containsAll(futureMembers);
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
        return switch (rule) {
            case ANY -> true;
            case LISTED_NUMBERS -> admitsNumber(sid, address);
            case LISTED_ADDRESSES -> admitsAddress(sid, address);
        };
    }

    private boolean admitsNumber(long sid, String address) {
        if (listed(sid).isPresent()) {
            return true;
        }
        logRefusal(
                sid,
                address,
                NO_MEMBER + ". To admit every server without a login, set member.admit=any");
        readFile();
        return false;
    }

    /** The operator may have added a line. The refused server tries again. */
    private void readFile() {
        if (!reading) {
            reading = true;
            Supplier<Optional<List<Member>>> source = file;
            ports.threads()
                    .run(
                            "read zoo.cfg",
                            () -> {
                                Optional<List<Member>> found = source.get();
                                ports.loop().execute(() -> fileRead(found));
                            });
        }
    }

    private void fileRead(Optional<List<Member>> found) {
        if (rule == JoinRule.LISTED_NUMBERS) {
            futureMembers = found.orElse(futureMembers);
        }
        ports.loop().after(READING_PAUSE_MILLIS, () -> reading = false);
    }

    /**
     * Whether a server at this address may take the place of the one that is connected with the
     * same number. It logs a refusal.
     */
    boolean admitsInsteadOf(long sid, String address, String connected) {
        if (rule != JoinRule.LISTED_NUMBERS
                || listed(sid)
                        .filter(server -> isAt(server, connected) && !isAt(server, address))
                        .isEmpty()) {
            return true;
        }
        logRefusal(
                sid,
                address,
                "that server is still connected from "
                        + connected
                        + ". Check the myid of the new server, or stop the old one");
        return false;
    }

    private boolean admitsAddress(long sid, String address) {
        Optional<Member> server = listed(sid);
        if (server.filter(known -> isAt(known, address)).isPresent()) {
            return true;
        }
        if (server.filter(this::awaitsDns).isPresent()) {
            // The first connection of a new server starts the look-up. That server tries again.
            return false;
        }
        logRefusal(
                sid,
                address,
                server.map(known ->
                                "its host "
                                        + known.endpoints().getFirst().host()
                                        + " does not have that address")
                        .orElse(NO_MEMBER + ", and run zabra reload"));
        return false;
    }

    private void logRefusal(long sid, String address, String why) {
        logOnce("Refusing server " + sid + " at " + address + ", because " + cause() + ": " + why);
    }

    private String cause() {
        return rule == JoinRule.LISTED_NUMBERS ? "clients must log in" : "member.admit is listed";
    }

    /** Judges a probe like a server that joins, and remembers the address of the probe. */
    boolean admitsProbe(long sid, String address) {
        probedFrom.put(sid, address);
        probedFrom.keySet().retainAll(membership.get().members().keySet());
        return admits(sid, address);
    }

    /** Anybody may ask who leads. But a vote with later members could make its sender a member. */
    boolean takesVote(long from, Notification vote) {
        if (rule == JoinRule.ANY
                || vote.config() == null
                || membership.get().members().containsKey(from)) {
            return true;
        }
        try {
            if (Membership.parse(vote.config()).version() <= membership.get().version()) {
                return true;
            }
            logOnce(
                    "Ignoring the later members that server "
                            + from
                            + " names, because "
                            + cause()
                            + ". If this server has missed that change, reload it with"
                            + " member.admit=any");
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
