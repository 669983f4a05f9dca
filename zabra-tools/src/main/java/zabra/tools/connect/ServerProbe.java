package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import zabra.admin.findings.Finding;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.operations.OwnWord;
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
import zabra.client.ClientException;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.client.ZabraClient;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonReader;
import zabra.peer.access.StoredAccess;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;
import zabra.protocol.WordAnswer;
import zabra.protocol.Zxid;

/**
 * The status that a running Zabra or ZooKeeper server reports, by four-letter words and in a
 * session. Values that it does not report are empty. Not thread-safe.
 */
public final class ServerProbe {

    /** What {@code conf} tells of the settings that must be equal. */
    private static final List<String> SHARED_KEYS =
            List.of("tickTime", "initLimit", "syncLimit", "minSessionTimeout", "maxSessionTimeout");

    private static final String ZABRA = "-zabra-";

    private static final int CATCH_UP_SECONDS = 3;
    private static final long PAUSE_NANOS = 100_000_000L;
    private static final WordAnswer NONE = new WordAnswer("");

    private final ServerAddress target;
    private final Sockets sockets;
    private final int timeoutMillis;
    private final Set<String> refused = new LinkedHashSet<>();
    private String connectError = "";
    private String loginError = "";
    private boolean serves = true;
    private Obstacle obstacle = Obstacle.NONE;
    private boolean hasLimits;
    private boolean hasRules;
    private boolean refusesFacts;
    private boolean hadSession;
    private long zxid = -1;
    private WordAnswer summary = NONE;
    private WordAnswer monitor = NONE;
    private WordAnswer configured = NONE;
    private Optional<Membership> membership = Optional.empty();
    private Optional<ServerFacts> facts = Optional.empty();
    private OptionalLong clockAheadMillis = OptionalLong.empty();
    private OptionalLong toldId = OptionalLong.empty();
    private Optional<Finding> lag = Optional.empty();

    private ServerProbe(ServerAddress target, Sockets sockets, int timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.target = target;
        this.sockets = sockets;
    }

    /**
     * Asks by four-letter words, which write nothing. Takes seconds if the server does not answer.
     */
    public static ServerProbe byWords(ServerAddress target, Sockets sockets, Purpose purpose) {
        ServerProbe probe = new ServerProbe(target, sockets, purpose.wordMillis);
        probe.askWords(purpose);
        return probe;
    }

    private void askWords(Purpose purpose) {
        try {
            summary = word("srvr");
            zxid = summary.zxid().orElse(-1);
            if (serves && refused.isEmpty() && mode().isEmpty()) {
                throw new IOException("it sent no status; if the port needs TLS, try --tls");
            }
            // A server without a quorum does not say which product it is.
            if (isZabra() || !serves) {
                askFacts();
            }
            if (facts.isPresent() && (purpose.isStatus() || purpose == Purpose.OPERATIONS)) {
                return;
            }
            monitor = word("mntr");
            configured = word("conf");
            String conf = configured.text();
            int members = conf.indexOf("\nmembership:");
            if (members >= 0) {
                member(conf.substring(conf.indexOf('\n', members + 1) + 1));
            }
        } catch (IOException e) {
            obstacle = obstacle(e);
            connectError = e.getMessage() == null ? e.toString() : e.getMessage();
        }
    }

    private static Obstacle obstacle(IOException failure) {
        Throwable cause = failure.getCause();
        if (failure instanceof SocketTimeoutException) {
            return Obstacle.SILENCE;
        } else if (failure instanceof SSLHandshakeException
                && cause instanceof CertificateException) {
            return Obstacle.WRONG_CERTIFICATE;
        } else if (cause instanceof ConnectException) {
            return Obstacle.PORT_CLOSED;
        }
        // A failure before the connection has its reason as the cause.
        boolean connected =
                failure instanceof SSLException
                        || (cause == null && !(failure instanceof UnknownHostException));
        return connected ? Obstacle.HANGS_UP : Obstacle.UNREACHABLE;
    }

    /** Also true for a server without a quorum, whose {@code srvr} names no product. */
    public boolean runsZabra() {
        return isZabra() || hasFacts() || refusesFacts;
    }

    public boolean isStandalone() {
        return Mode.of(mode()) == Mode.ELSEWHERE;
    }

    /** Whether the server has said that it is Zabra. */
    public boolean isZabra() {
        return summary.build().contains(ZABRA);
    }

    /** Other products and older releases hang up. */
    private void askFacts() {
        try {
            String text = text(OwnWord.SAFE.text());
            refusesFacts = new WordAnswer(text).isRefused();
            if (refusesFacts) {
                obstacle = Obstacle.NOT_ALLOWED;
                toldId =
                        OptionalLong.of(
                                Operations.MYID
                                        .call()
                                        .read(JsonReader.read(text(OwnWord.MYID.text())))
                                        .id());
            } else {
                take(
                        Operations.FACTS.call().read(JsonReader.read(text)),
                        System.currentTimeMillis());
            }
        } catch (IOException e) {
            if (!refusesFacts
                    && (MemberStatus.hasFacts(MemberStatus.version(summary.build()))
                            || e instanceof SocketTimeoutException)) {
                noteLate();
            }
        }
    }

    private String text(String word) throws IOException {
        return FourLetterWord.ask(target.address(), word, timeoutMillis, sockets);
    }

    /** The question for the facts has got no answer in time. */
    void noteLate() {
        if (facts.isEmpty() && connectError.isEmpty()) {
            obstacle = Obstacle.LATE;
        }
    }

    public boolean hasFacts() {
        return facts.isPresent();
    }

    /** Whether the server has facts that it has not told this user. */
    boolean hidesFacts() {
        return refusesFacts && facts.isEmpty();
    }

    /** Takes the facts that have arrived at this time of our clock. */
    void take(ServerFacts told, long wallMillis) {
        facts = Optional.of(told);
        if (connectError.isEmpty()) {
            obstacle = Obstacle.NONE;
        }
        membership = told.membership().or(() -> membership);
        // A server that is cut off still has its old role in srvr.
        serves &= !told.state().role().equals("looking");
        told.state()
                .time()
                .ifPresent(time -> clockAheadMillis = OptionalLong.of(time - wallMillis));
    }

    /** Sends a word that only Zabra knows. The answer is empty if the server is something else. */
    public static String askZabra(InetSocketAddress address, Sockets sockets, String word)
            throws IOException {
        ServerProbe probe =
                new ServerProbe(ServerAddress.of(address), sockets, Purpose.STATUS.wordMillis);
        probe.summary = probe.word("srvr");
        return probe.isZabra() ? probe.word(word).text() : "";
    }

    /**
     * The last transaction that a server has applied. Fails unless it serves with a quorum, or
     * alone.
     */
    public static long committedZxid(InetSocketAddress address, Sockets sockets)
            throws IOException {
        ServerProbe probe =
                new ServerProbe(ServerAddress.of(address), sockets, Purpose.CHECK.wordMillis);
        probe.summary = probe.word("srvr");
        if (!probe.refused.isEmpty()) {
            throw new IOException("add srvr to 4lw.commands.whitelist");
        }
        if (!probe.serves || probe.mode().equals("read-only")) {
            throw new IOException("the server has no quorum");
        }
        return probe.summary
                .zxid()
                .orElseThrow(
                        () -> new IOException("it sent no zxid; if the port needs TLS, try --tls"));
    }

    private WordAnswer word(String word) throws IOException {
        WordAnswer answer = new WordAnswer(text(word));
        if (answer.isRefused()) {
            refused.add(word);
        } else if (answer.isNotServing()) {
            serves = false;
        }
        return answer;
    }

    private void member(String text) {
        try {
            Membership found = Membership.parse(text);
            membership = found.members().isEmpty() ? Optional.empty() : Optional.of(found);
        } catch (InvalidMembershipException e) {
            // Another version may use a syntax that we do not know.
        }
    }

    /** Asks for what the words have not told. Returns this probe. */
    ServerProbe askInSession(SessionPool sessions, Purpose purpose) {
        hadSession = true;
        if (hidesFacts() && askFactsIn(sessions) && (purpose != Purpose.CHECK || !hasFacts())) {
            return this;
        }
        try {
            sessions.at(List.of(target.address()))
                    .run(Call.LOOK_MILLIS, client -> read(client, purpose));
        } catch (AdminException e) {
            // The server may require a login, or lack the znode. The values stay empty.
            noteLogin(e, sessions);
        }
        return this;
    }

    /**
     * Returns false if the server has answered without its facts, so that other requests may work.
     */
    boolean askFactsIn(SessionPool sessions) {
        try {
            take(
                    sessions.call(sessions.at(List.of(target.address())), Operations.FACTS.call()),
                    System.currentTimeMillis());
            return true;
        } catch (AdminException e) {
            noteLogin(e, sessions);
            return e.kind() != AdminException.Kind.NOT_ALLOWED;
        }
    }

    private void noteLogin(AdminException failure, SessionPool sessions) {
        loginError = failure.kind() == AdminException.Kind.NO_LOGIN ? failure.getMessage() : "";
        if (!loginError.isEmpty() && hidesFacts() && sessions.hasLogin()) {
            obstacle = Obstacle.LOGIN_REFUSED;
        }
    }

    boolean hadSession() {
        return hadSession;
    }

    private ServerProbe read(ZabraClient client, Purpose purpose)
            throws IOException, InterruptedException {
        awaitLogin(client);
        long nowMillis = System.currentTimeMillis();
        toldId = OptionalLong.of(Members.creator(client.sessionId()));
        if (hidesFacts()
                && client.whoAmI().await().stream().allMatch(id -> id.scheme().equals("ip"))) {
            // The server hides its members from this address, and would count a refusal.
            return this;
        }
        if (membership.isEmpty() && !(isZabra() && isStandalone())) {
            membership = Members.read(client.get(Members.CONFIG).await());
        }
        if (purpose == Purpose.CHECK) {
            Matcher own =
                    Pattern.compile(
                                    "sid=0x"
                                            + Long.toHexString(client.sessionId())
                                            + ",.*?est=(\\d+)")
                            .matcher(word("cons").text());
            if (own.find()) {
                clockAheadMillis = OptionalLong.of(Long.parseLong(own.group(1)) - nowMillis);
            }
            hasLimits = !isZabra() && exists(client, LimitText.PATH);
            hasRules = !isZabra() && exists(client, StoredAccess.PATH);
        }
        return this;
    }

    private void awaitLogin(ZabraClient client) throws InterruptedException {
        try {
            // Access rules neither refuse nor record a whoAmI. Older ZooKeepers lack that request.
            (isZabra() ? client.whoAmI() : client.exists("/")).await();
        } catch (ClientException e) {
            // A session that access rules refuse still tells which server this is.
            if (e.code() != ErrorCode.NOAUTH) {
                throw e;
            }
        }
    }

    /** Why the server has refused the session's login; empty if it has not. */
    public String loginError() {
        return loginError;
    }

    private static boolean exists(ZabraClient client, String path) throws InterruptedException {
        try {
            return client.exists(path).await().isPresent();
        } catch (ClientException e) {
            // Only a znode that exists has an ACL.
            return e.code() == ErrorCode.NOAUTH;
        }
    }

    /** Whether a session with ZooKeeper has found the znode of the access rules. */
    public boolean hasRules() {
        return hasRules;
    }

    /** Whether a session with ZooKeeper has found the znode of the limits. */
    public boolean hasLimits() {
        return hasLimits;
    }

    /** Asks again for the last transaction that it has applied; empty if it does not say. */
    public OptionalLong zxid() {
        try {
            OptionalLong now = word("srvr").zxid();
            zxid = now.orElse(zxid);
            return now;
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /** A follower may be some transactions behind, but must soon reach where the leader was. */
    void awaitZxid(long ofLeader) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CATCH_UP_SECONDS);
        while (EnsembleStatus.behind(zxid().orElse(zxid), ofLeader) > 0) {
            if (System.nanoTime() - deadline >= 0) {
                lag =
                        Optional.of(
                                Findings.lags(
                                        "after %d s it has not reached transaction %s of the leader, only %s"
                                                .formatted(
                                                        CATCH_UP_SECONDS,
                                                        Zxid.toString(ofLeader),
                                                        Zxid.toString(zxid))));
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Why the connection failed; empty if the server answered. */
    public String connectError() {
        return connectError;
    }

    /** Whether its machine answered that nothing listens at the port. */
    public boolean isPortClosed() {
        return obstacle == Obstacle.PORT_CLOSED;
    }

    /** Whether it answers and serves clients. */
    public boolean serves() {
        return connectError.isEmpty() && serves;
    }

    /** {@code leader}, {@code follower}, {@code observer}, {@code standalone}; empty: unknown. */
    public String mode() {
        return summary.mode();
    }

    /** What it has said, under the id that {@link #id} gives. */
    public MemberStatus status() {
        long sid = id().orElse(-1);
        String address = ClientAddresses.text(target.address());
        // Behind a load balancer, srvr may have come from another server than the facts.
        String role = serves ? facts.map(told -> told.state().role()).orElse(mode()) : "";
        Mode mode = connectError.isEmpty() ? Mode.of(role) : Mode.SILENT;
        String version =
                MemberStatus.version(facts.map(ServerFacts::build).orElse(summary.build()));
        return new MemberStatus(
                sid,
                address,
                mode,
                role,
                serves() ? zxid : -1,
                Counters.UNKNOWN,
                version,
                connectError,
                obstacle,
                facts.or(() -> fromWords(sid)).map(told -> lag.map(told::with).orElse(told)));
    }

    /** The few facts that ZooKeeper's words tell. */
    private Optional<ServerFacts> fromWords(long sid) {
        if (!serves()) {
            return Optional.empty();
        }
        List<Setting> settings =
                SHARED_KEYS.stream()
                        .map(key -> new Setting(key, configured.value(key)))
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
                        summary.build(),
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
                        membership.map(Membership::text).orElse(""),
                        settings,
                        ServerFacts.Evidence.NONE,
                        found,
                        false,
                        List.of()));
    }

    /** {@code 3.9.5}; empty where it does not say. */
    public String version() {
        return summary.build().replaceFirst("[-, ].*", "");
    }

    /** Which product it is, and its version. */
    public String product() {
        return isZabra() ? "Zabra" : "ZooKeeper " + version();
    }

    /** Its {@code myid}; empty if it is standalone or does not report it. */
    public OptionalLong sid() {
        if (facts.filter(known -> !known.members().isEmpty()).isPresent()) {
            return OptionalLong.of(facts.get().sid());
        }
        String text = configured.value("serverId");
        if (text.matches("\\d{1,18}")) {
            return OptionalLong.of(Long.parseLong(text));
        }
        return isStandalone() ? OptionalLong.empty() : toldId;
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
        return membership;
    }

    /** How far its clock is ahead of ours; empty if neither its facts nor {@code cons} tell. */
    public OptionalLong clockAheadMillis() {
        return clockAheadMillis;
    }

    /** A number of {@code mntr}, by its key without {@code zk_}; empty where it does not say. */
    public OptionalLong number(String key) {
        return monitor.number("zk_" + key);
    }

    /** The four-letter words that its configuration does not allow. */
    public Set<String> refused() {
        return refused;
    }
}
