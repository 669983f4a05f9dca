package zabra.admin.survey;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.admin.reports.ServerFacts;
import zabra.protocol.WordAnswer;

/**
 * What one server has said about itself, however it was asked.
 *
 * @param sid its number; -1 if that is unknown
 * @param address where clients reach it
 * @param role its mode in the words of {@code srvr}, which also knows {@code read-only}
 * @param zxid the last transaction that it has applied; -1 if that is unknown
 * @param version its product and build; empty if that is unknown
 * @param connectError why it has not answered at its client address; empty if it has
 * @param obstacle why it has not answered, or has not told its facts
 * @param facts empty if it has told nothing more
 */
public record MemberStatus(
        long sid,
        String address,
        Mode mode,
        String role,
        long zxid,
        Counters counters,
        String version,
        String connectError,
        Obstacle obstacle,
        Optional<ServerFacts> facts) {
    /** Stands for an unknown client address. */
    public static final String NO_ADDRESS = "?";

    private static final String ZABRA = "-zabra-";

    /** Release 0.10.0 names the voters for which it waits only in its text. */
    private static final Pattern RELEASED_WAIT =
            Pattern.compile("It waits for servers? (\\d{1,18}(?:, \\d{1,18})*), which");

    /** A server's connections and received packets, at a time of our monotonic clock. */
    public record Counters(int connections, long requests, long millis) {
        public static final Counters UNKNOWN = new Counters(-1, -1, -1);
    }

    /** The kinds of reason for a missing answer. */
    public enum Obstacle {
        NONE,
        /** Its machine says that nothing listens at the port. */
        PORT_CLOSED,
        UNREACHABLE,
        /** A process has taken the connection and closed it, as after a refused certificate. */
        HANGS_UP,
        /** We do not accept its certificate. */
        WRONG_CERTIFICATE,
        /** TLS fails with certificate files that the server on our own machine does not use yet. */
        OWN_CERTIFICATE,
        /** It has accepted the connection, and has not answered for as long as a client waits. */
        SILENCE,
        /** Its answer, or that with its facts, may still come. */
        LATE,
        /** It does not tell its facts to this user. */
        NOT_ALLOWED,
        /** It does not tell its facts, because it has refused the login of this user. */
        LOGIN_REFUSED
    }

    /** What a server is doing. The names appear in JSON. */
    public enum Mode {
        LEADING("leader", "leads"),
        FOLLOWING("follower", "follows"),
        OBSERVING("observer", "observes"),
        /** It serves clients, but does not know the members of this ensemble. */
        ELSEWHERE(
                "standalone",
                "does not follow this ensemble: its zoo.cfg has other server lines, or lacks"
                        + " reconfigEnabled=true"),
        /** It answers, and has no leader. */
        SEARCHING("looking", "serves nobody: it has no leader, or still reads its data"),
        SILENT("silent", "does not answer"),
        /** Its address is unknown, it refuses the console, or its answer is late. */
        UNKNOWN("unknown", "was not asked");

        private final String role;
        private final String text;

        Mode(String role, String text) {
            this.role = role;
            this.text = text;
        }

        /** The mode in text output. */
        public String text() {
            return text;
        }

        /** The mode of a server that has answered with this role. */
        public static Mode of(String role) {
            return Stream.of(LEADING, FOLLOWING, OBSERVING, ELSEWHERE)
                    .filter(mode -> mode.role.equals(role))
                    .findFirst()
                    .orElse(SEARCHING);
        }
    }

    /** A server that has told nothing about its data. */
    public static MemberStatus of(long sid, String address, Mode mode, String why) {
        return new MemberStatus(
                sid,
                address,
                mode,
                mode.role,
                -1,
                Counters.UNKNOWN,
                "",
                why,
                mode == Mode.SILENT ? Obstacle.UNREACHABLE : Obstacle.NONE,
                Optional.empty());
    }

    /** A member whose client address is unknown, and whose election ports are closed. */
    public static MemberStatus stopped(long sid) {
        return of(sid, NO_ADDRESS, Mode.SILENT, "nothing listens at its election port")
                .with(Obstacle.PORT_CLOSED);
    }

    /** A server that has not answered yet. */
    public static MemberStatus late(long sid, String address) {
        return of(sid, address, Mode.UNKNOWN, "").with(Obstacle.LATE);
    }

    /** A server that has answered {@code srvr}, at this time of our monotonic clock. */
    public static MemberStatus of(WordAnswer srvr, String address, long millis) {
        if (srvr.isNotServing()) {
            return of(-1, address, Mode.SEARCHING, "");
        }
        if (!srvr.mode().matches("[a-z-]+")) {
            return of(-1, address, Mode.UNKNOWN, "it sent no status");
        }
        long received = srvr.number("Received").orElse(-1);
        // One of the connections is ours.
        int others = Math.clamp(srvr.number("Connections").orElse(0) - 1, 0, Integer.MAX_VALUE);
        return new MemberStatus(
                -1,
                address,
                Mode.of(srvr.mode()),
                srvr.mode(),
                srvr.zxid().orElse(-1),
                received < 0 ? Counters.UNKNOWN : new Counters(others, received, millis),
                version(srvr.build()),
                "",
                Obstacle.NONE,
                Optional.empty());
    }

    /** A server that has told its facts at this time of our monotonic clock. */
    public static MemberStatus of(ServerFacts facts, String address, long millis) {
        ServerFacts.State state = facts.state();
        return new MemberStatus(
                facts.sid(),
                address,
                Mode.of(state.role()),
                state.role(),
                state.zxid(),
                new Counters(state.connections(), state.requests(), millis),
                version(facts.build()),
                "",
                Obstacle.NONE,
                Optional.of(facts));
    }

    /** {@code Zabra 1a2b3c4} or {@code ZooKeeper 3.9.5}, from the build in {@code srvr}. */
    public static String version(String build) {
        if (build.contains(ZABRA)) {
            return build.replaceFirst(".*" + ZABRA + "([^,]{0,7}).*", "Zabra $1");
        }
        return build.isEmpty() ? "" : "ZooKeeper " + build.replaceFirst("[-, ].*", "");
    }

    /** Whether a server of this {@link #version} answers the question for its facts. */
    public static boolean hasFacts(String version) {
        return version.startsWith("Zabra");
    }

    /** The zones by server id, of the servers that name one. */
    public static Map<Long, String> zones(List<MemberStatus> servers) {
        Map<Long, String> zones = new TreeMap<>();
        for (MemberStatus server : servers) {
            server.facts
                    .map(ServerFacts::zone)
                    .filter(zone -> !zone.isEmpty())
                    .ifPresent(zone -> zones.put(server.sid, zone));
        }
        return zones;
    }

    /** Its number, or else its address. */
    public String name() {
        return sid < 0 ? address : Long.toString(sid);
    }

    /** A sentence with one server's own reason for having no quorum. */
    public static Optional<String> whyIdle(List<MemberStatus> servers) {
        return servers.stream().flatMap(server -> server.ownReason().stream()).findFirst();
    }

    private Optional<String> ownReason() {
        return facts.map(known -> known.state().whyIdle())
                .filter(why -> !why.isEmpty())
                .map(why -> "Server " + name() + " says: " + why);
    }

    /** Empty while the server votes, and if its release does not tell. */
    public Optional<ServerFacts.Abstains> abstains() {
        return facts.flatMap(told -> told.evidence().abstains());
    }

    /** The voters that must come before this server votes. */
    public List<Long> awaited() {
        return abstains().map(ServerFacts.Abstains::waitsFor).orElseGet(this::awaitedByText);
    }

    private List<Long> awaitedByText() {
        Matcher text = RELEASED_WAIT.matcher(facts.map(told -> told.state().whyIdle()).orElse(""));
        return text.find()
                ? Stream.of(text.group(1).split(", ")).map(Long::valueOf).toList()
                : List.of();
    }

    public boolean hasAnswered() {
        return mode != Mode.SILENT && mode != Mode.UNKNOWN;
    }

    /** The same server, in a mode that we know from elsewhere. */
    public MemberStatus as(Mode known) {
        return new MemberStatus(
                sid,
                address,
                known,
                known.role,
                zxid,
                counters,
                version,
                connectError,
                obstacle,
                facts);
    }

    /** The same silent server, which the leader has heard. */
    public MemberStatus heardAs(Mode known) {
        return of(
                        sid,
                        address,
                        known,
                        connectError.isEmpty() ? "no answer at " + address : connectError)
                .with(obstacle);
    }

    public MemberStatus with(Obstacle other) {
        return new MemberStatus(
                sid, address, mode, role, zxid, counters, version, connectError, other, facts);
    }

    public boolean isLate() {
        return obstacle == Obstacle.LATE;
    }

    /** Empty if the server has not told them in the form of this release. */
    public Optional<ServerFacts.Connections> connections() {
        return facts.flatMap(told -> told.evidence().connections())
                .filter(ServerFacts.Connections::hasAllGroups);
    }

    public Evidence evidence() {
        if (facts.filter(ServerFacts::predicts).isPresent()) {
            return facts.get().complete() ? Evidence.TOLD : Evidence.LATE;
        }
        if (obstacle == Obstacle.NOT_ALLOWED || obstacle == Obstacle.LOGIN_REFUSED) {
            return Evidence.HIDDEN;
        }
        return isLate() || (!isReachable() && facts.isEmpty())
                ? Evidence.LATE
                : Evidence.CANNOT_TELL;
    }

    /** Whether a later question may get more than this one did. */
    public boolean isSlow() {
        return isLate()
                || obstacle == Obstacle.SILENCE
                || facts.filter(ServerFacts::hasTimedOut).isPresent();
    }

    public boolean leads() {
        return mode == Mode.LEADING;
    }

    /** Whether it serves clients. */
    public boolean serves() {
        return acknowledges() || mode == Mode.OBSERVING;
    }

    /** Whether it serves and acknowledges transactions: an observer does not. */
    public boolean acknowledges() {
        return leads() || mode == Mode.FOLLOWING;
    }

    MemberStatus withId(long id) {
        return new MemberStatus(
                id, address, mode, role, zxid, counters, version, connectError, obstacle, facts);
    }

    /** The same server, which has told its facts only through a member or the local socket. */
    public MemberStatus withRelayed(ServerFacts relayed) {
        MemberStatus told = of(relayed, address, -1);
        return new MemberStatus(
                sid,
                address,
                told.mode,
                told.role,
                told.zxid,
                counters,
                told.version,
                connectError.isEmpty() ? "no answer at " + address : connectError,
                isLate() ? Obstacle.NONE : obstacle,
                told.facts);
    }

    /** Whether the server has answered at its client address. */
    public boolean isReachable() {
        return hasAnswered() && connectError.isEmpty();
    }

    public boolean isZooKeeper() {
        return version.startsWith("ZooKeeper");
    }

    /** What every command says about a server that is not {@link #isReachable}. */
    public String absence() {
        String what = hasAnswered() ? "runs, but was not reached at its client address" : mode.text;
        return connectError.isEmpty() ? what : what + ": " + connectError;
    }
}
