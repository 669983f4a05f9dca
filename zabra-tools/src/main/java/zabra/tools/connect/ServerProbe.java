package zabra.tools.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import zabra.admin.findings.Finding;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.OwnFinding;
import zabra.admin.reports.ServerFacts.Setting;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Counters;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.admin.survey.Roster;
import zabra.admin.verdict.Findings;
import zabra.client.Sockets;
import zabra.consensus.quorum.Membership;
import zabra.protocol.WordAnswer;
import zabra.protocol.Zxid;

/**
 * The status of a running Zabra or ZooKeeper server, as its {@link ServerAnswers} show it. Values
 * that it does not report are empty. Not thread-safe.
 */
public final class ServerProbe {

    /** What {@code conf} tells of the settings that must be equal. */
    private static final List<String> SHARED_KEYS =
            List.of("tickTime", "initLimit", "syncLimit", "minSessionTimeout", "maxSessionTimeout");

    private static final int CATCH_UP_SECONDS = 3;
    private static final long PAUSE_NANOS = 100_000_000L;

    private final ServerAddress target;
    private final ServerAnswers answers = new ServerAnswers();
    private final WordProbe words;
    private final SessionProbe session;
    private boolean hadSession;
    private Optional<Finding> lag = Optional.empty();

    private ServerProbe(ServerAddress target, Sockets sockets, Purpose purpose) {
        this.target = target;
        words = new WordProbe(target.address(), sockets, purpose, answers);
        session = new SessionProbe(target.address(), words, answers);
    }

    /**
     * Asks by four-letter words, which write nothing. Takes seconds if the server does not answer.
     */
    public static ServerProbe byWords(ServerAddress target, Sockets sockets, Purpose purpose) {
        ServerProbe probe = new ServerProbe(target, sockets, purpose);
        probe.words.ask(purpose);
        return probe;
    }

    /** Sends a word that only Zabra knows. The answer is empty if the server is something else. */
    public static String askZabra(InetSocketAddress address, Sockets sockets, String word)
            throws IOException {
        ServerAnswers answers = new ServerAnswers();
        WordProbe words = new WordProbe(address, sockets, Purpose.STATUS, answers);
        answers.summary = words.word("srvr");
        return answers.isZabra() ? words.word(word).text() : "";
    }

    /**
     * The last transaction that a server has applied. Fails unless it serves with a quorum, or
     * alone.
     */
    public static long committedZxid(InetSocketAddress address, Sockets sockets)
            throws IOException {
        ServerAnswers answers = new ServerAnswers();
        WordAnswer summary = new WordProbe(address, sockets, Purpose.CHECK, answers).word("srvr");
        if (!answers.refused.isEmpty()) {
            throw new IOException("add srvr to 4lw.commands.whitelist");
        }
        if (!answers.serves || summary.mode().equals("read-only")) {
            throw new IOException("the server has no quorum");
        }
        return summary.zxid()
                .orElseThrow(
                        () -> new IOException("it sent no zxid; if the port needs TLS, try --tls"));
    }

    /** Asks for what the words have not told. Returns this probe. */
    ServerProbe askInSession(SessionPool sessions, Purpose purpose) {
        hadSession = true;
        session.ask(sessions, purpose);
        return this;
    }

    boolean askFactsIn(SessionPool sessions) {
        return session.askFactsIn(sessions);
    }

    void take(ServerFacts told, long wallMillis) {
        answers.take(told, wallMillis);
    }

    void noteLate() {
        answers.noteLate();
    }

    boolean hidesFacts() {
        return answers.hidesFacts();
    }

    /** Also true for a server without a quorum, whose {@code srvr} names no product. */
    public boolean runsZabra() {
        return isZabra() || hasFacts() || answers.refusesFacts;
    }

    public boolean isStandalone() {
        return answers.isStandalone();
    }

    /** Whether the server has said that it is Zabra. */
    public boolean isZabra() {
        return answers.isZabra();
    }

    public boolean hasFacts() {
        return answers.facts.isPresent();
    }

    boolean hadSession() {
        return hadSession;
    }

    /** Why the server has refused the session's login; empty if it has not. */
    public String loginError() {
        return answers.loginError;
    }

    /** Whether a session with ZooKeeper has found the znode of the access rules. */
    public boolean hasRules() {
        return answers.hasRules;
    }

    /** Whether a session with ZooKeeper has found the znode of the limits. */
    public boolean hasLimits() {
        return answers.hasLimits;
    }

    /** Asks again for the last transaction that it has applied; empty if it does not say. */
    public OptionalLong zxid() {
        try {
            OptionalLong now = words.word("srvr").zxid();
            answers.zxid = now.orElse(answers.zxid);
            return now;
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /** A follower may be some transactions behind, but must soon reach where the leader was. */
    void awaitZxid(long ofLeader) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CATCH_UP_SECONDS);
        while (EnsembleStatus.behind(zxid().orElse(answers.zxid), ofLeader) > 0) {
            if (System.nanoTime() - deadline >= 0) {
                lag =
                        Optional.of(
                                Findings.lags(
                                        "after %d s it has not reached transaction %s of the leader, only %s"
                                                .formatted(
                                                        CATCH_UP_SECONDS,
                                                        Zxid.toString(ofLeader),
                                                        Zxid.toString(answers.zxid))));
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Why the connection failed; empty if the server answered. */
    public String connectError() {
        return answers.connectError;
    }

    /** Whether its machine answered that nothing listens at the port. */
    public boolean isPortClosed() {
        return answers.obstacle == Obstacle.PORT_CLOSED;
    }

    /** Whether it answers and serves clients. */
    public boolean serves() {
        return answers.connectError.isEmpty() && answers.serves;
    }

    /** {@code leader}, {@code follower}, {@code observer}, {@code standalone}; empty: unknown. */
    public String mode() {
        return answers.summary.mode();
    }

    /** What it has said, under the id that {@link #id} gives. */
    public MemberStatus status() {
        long sid = id().orElse(-1);
        String address = ClientAddresses.text(target.address());
        // Behind a load balancer, srvr may have come from another server than the facts.
        String role =
                answers.serves ? answers.facts.map(told -> told.state().role()).orElse(mode()) : "";
        Mode mode = answers.connectError.isEmpty() ? Mode.of(role) : Mode.SILENT;
        String version =
                MemberStatus.version(
                        answers.facts.map(ServerFacts::build).orElse(answers.summary.build()));
        return new MemberStatus(
                sid,
                address,
                mode,
                role,
                serves() ? answers.zxid : -1,
                Counters.UNKNOWN,
                version,
                answers.connectError,
                answers.obstacle,
                answers.facts
                        .or(() -> fromWords(sid))
                        .map(told -> lag.map(told::with).orElse(told)));
    }

    /** The few facts that ZooKeeper's words tell. */
    private Optional<ServerFacts> fromWords(long sid) {
        if (!serves()) {
            return Optional.empty();
        }
        List<Setting> settings =
                SHARED_KEYS.stream()
                        .map(key -> new Setting(key, answers.configured.value(key)))
                        .filter(setting -> !setting.value().isEmpty())
                        .toList();
        List<OwnFinding> found =
                number("digest_mismatches_count").stream()
                        .filter(count -> count > 0)
                        .mapToObj(count -> OwnFinding.of(Findings.digestMismatches(count)))
                        .toList();
        return Optional.of(
                new ServerFacts(
                        sid,
                        answers.summary.build(),
                        "",
                        new ServerFacts.State(
                                mode(),
                                -1,
                                -1,
                                -1,
                                "",
                                Optional.empty(),
                                0,
                                0,
                                Optional.empty(),
                                Optional.empty()),
                        answers.membership.map(Membership::text).orElse(""),
                        settings,
                        ServerFacts.Evidence.NONE,
                        found,
                        false,
                        List.of()));
    }

    /** {@code 3.9.5}; empty where it does not say. */
    public String version() {
        return answers.summary.build().replaceFirst("[-, ].*", "");
    }

    /** Which product it is, and its version. */
    public String product() {
        return isZabra() ? "Zabra" : "ZooKeeper " + version();
    }

    /** Its {@code myid}; empty if it is standalone or does not report it. */
    public OptionalLong sid() {
        if (answers.facts.filter(known -> !known.members().isEmpty()).isPresent()) {
            return OptionalLong.of(answers.facts.get().sid());
        }
        String text = answers.configured.value("serverId");
        if (text.matches("\\d{1,18}")) {
            return OptionalLong.of(Long.parseLong(text));
        }
        return isStandalone() ? OptionalLong.empty() : answers.toldId;
    }

    public ServerAddress target() {
        return target;
    }

    /** The id that is expected at its address, or else the one that it reports. */
    public OptionalLong id() {
        return target.sid().isPresent() ? target.sid() : sid();
    }

    /** What the {@link Roster} needs, for a caller that has expected this server here. */
    public Roster.Sighting sighting(ServerAddress expected) {
        return new Roster.Sighting(
                expected.sid(), isStandalone() ? OptionalLong.empty() : sid(), status());
    }

    /** The members that it knows; empty if it is standalone or does not report them. */
    public Optional<Membership> membership() {
        return answers.membership;
    }

    /** How far its clock is ahead of ours; empty if neither its facts nor {@code cons} tell. */
    public OptionalLong clockAheadMillis() {
        return answers.clockAheadMillis;
    }

    /** A number of {@code mntr}, by its key without {@code zk_}; empty where it does not say. */
    public OptionalLong number(String key) {
        return answers.monitor.number("zk_" + key);
    }

    /** The four-letter words that its configuration does not allow. */
    public Set<String> refused() {
        return answers.refused;
    }
}
