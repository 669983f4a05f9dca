package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.client.ZabraClient;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;
import zabra.protocol.WordAnswer;
import zabra.server.reports.Findings;
import zabra.server.reports.MemberStatus;
import zabra.server.reports.MemberStatus.Counters;
import zabra.server.reports.MemberStatus.Mode;
import zabra.server.reports.ServerFacts;
import zabra.server.reports.ServerFacts.OwnFinding;
import zabra.server.reports.ServerFacts.Setting;
import zabra.server.reports.Survey;
import zabra.tools.data.DataLocation;

/**
 * The status that a running Zabra or ZooKeeper server reports, by four-letter words and in a
 * session. Values that it does not report are empty. Not thread-safe.
 */
public final class ServerProbe {
    private static final int TIMEOUT_MILLIS = 5_000;

    /** A frozen server must not keep the status waiting. */
    private static final int STATUS_TIMEOUT_MILLIS = 2_000;

    /** What {@code conf} tells of the settings that must be equal. */
    private static final List<String> SHARED_KEYS =
            List.of("tickTime", "initLimit", "syncLimit", "minSessionTimeout", "maxSessionTimeout");

    private static final String FACTS = AdminRequests.PATH + "/facts";

    private static final String ZABRA = "-zabra-";

    private static final WordAnswer NONE = new WordAnswer("");

    private final ServerAddress target;
    private final Sockets sockets;
    private final int timeoutMillis;
    private final Set<String> refused = new LinkedHashSet<>();
    private String connectError = "";
    private String loginError = "";
    private boolean serves = true;
    private boolean portClosed;
    private boolean wrongCertificate;
    private boolean hasLimits;
    private boolean refusesFacts;
    private WordAnswer summary = NONE;
    private WordAnswer monitor = NONE;
    private WordAnswer configured = NONE;
    private Optional<Membership> membership = Optional.empty();
    private Optional<ServerFacts> facts = Optional.empty();
    private OptionalLong clockAheadMillis = OptionalLong.empty();
    private OptionalLong creator = OptionalLong.empty();

    private ServerProbe(ServerAddress target, Sockets sockets, int timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.target = target;
        this.sockets = sockets;
    }

    /** Asks by four-letter words and in a session. Takes seconds if the server does not answer. */
    public static ServerProbe of(ServerAddress target, Connector connector) {
        ServerProbe probe = withoutSession(target, connector.sockets());
        if (probe.serves()) {
            probe.session(connector);
        }
        return probe;
    }

    /** The same, and asks Zabra for its facts. */
    public static ServerProbe withFacts(ServerAddress target, Connector connector) {
        ServerProbe probe = of(target, connector);
        if (probe.isZabra()) {
            probe.askFacts();
        }
        return probe;
    }

    /**
     * Asks for the server's facts, also without a quorum. It opens a session, which is a write,
     * only if the words do not tell enough.
     */
    public static ServerProbe forStatus(ServerAddress target, Connector connector) {
        return forStatus(target, connector, Optional.empty());
    }

    /**
     * The same with local access, for a server that does not tell its facts to strangers.
     *
     * @param local a server on this machine that is the target, or a member of the same ensemble
     */
    public static ServerProbe forStatus(
            ServerAddress target, Connector connector, Optional<DataLocation> local) {
        ServerProbe probe = new ServerProbe(target, connector.sockets(), STATUS_TIMEOUT_MILLIS);
        probe.askWords(true);
        if (probe.serves() && probe.refusesFacts && local.isPresent()) {
            // The local server may be frozen.
            probe.take(
                    Survey.within(TIMEOUT_MILLIS, "", () -> askLocal(local.get(), target.sid())));
        }
        boolean unnamed =
                !probe.mode().equals("standalone")
                        && (probe.membership.isEmpty() || probe.id().isEmpty());
        if (probe.serves() && probe.facts.isEmpty() && (unnamed || probe.refusesFacts)) {
            probe.session(connector);
        }
        return probe;
    }

    /** Asks a server by four-letter words only, which leaves no trace in its log. */
    public static ServerProbe withoutSession(ServerAddress target, Sockets sockets) {
        ServerProbe probe = new ServerProbe(target, sockets, TIMEOUT_MILLIS);
        probe.askWords(false);
        return probe;
    }

    private void askWords(boolean factsFirst) {
        try {
            summary = word("srvr");
            if (serves && refused.isEmpty() && mode().isEmpty()) {
                throw new IOException("it sent no status; if the port needs TLS, try --tls");
            }
            // A server without a quorum does not say which product it is.
            if (factsFirst && (isZabra() || !serves) && askFacts()) {
                // A server that is cut off still has its old role in srvr.
                serves &= !facts.orElseThrow().state().role().equals("looking");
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
            portClosed = e.getCause() instanceof ConnectException;
            wrongCertificate =
                    e instanceof SSLHandshakeException
                            && e.getCause() instanceof CertificateException;
            connectError = e.getMessage() == null ? e.toString() : e.getMessage();
        }
    }

    /** Whether the server has said that it is Zabra. */
    public boolean isZabra() {
        return summary.build().contains(ZABRA);
    }

    /** Returns whether the server has told its facts. Other products and releases hang up. */
    private boolean askFacts() {
        try {
            String text =
                    FourLetterWord.ask(target.address(), ServerFacts.WORD, timeoutMillis, sockets);
            refusesFacts = new WordAnswer(text).isRefused();
            take(text);
        } catch (IOException e) {
            // The facts stay empty.
        }
        return facts.isPresent();
    }

    /** The text of a member's facts; empty if this user has no local access. */
    private static String askLocal(DataLocation local, OptionalLong sid) {
        String path = FACTS + (sid.isPresent() ? "/" + sid.getAsLong() : "");
        try (ZabraClient client =
                LocalTarget.of(local)
                        .connector()
                        .client(LocalTarget.ADDRESS, Duration.ofMillis(TIMEOUT_MILLIS))
                        .connect()) {
            return new String(client.get(path).await().data(), StandardCharsets.UTF_8);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        } catch (IOException | ClientException e) {
            return "";
        }
    }

    private void take(String factsText) {
        facts = ServerFacts.parse(factsText);
        membership = facts.flatMap(ServerFacts::membership).or(() -> membership);
    }

    /** Sends a word that only Zabra knows. The answer is empty if the server is something else. */
    public static String askZabra(InetSocketAddress address, Sockets sockets, String word)
            throws IOException {
        ServerProbe probe =
                new ServerProbe(ServerAddress.of(address), sockets, STATUS_TIMEOUT_MILLIS);
        probe.summary = probe.word("srvr");
        return probe.isZabra() ? probe.word(word).text() : "";
    }

    /**
     * The last transaction that a server has applied. Fails unless it serves with a quorum, or
     * alone.
     */
    public static long committedZxid(InetSocketAddress address, Sockets sockets)
            throws IOException {
        ServerProbe probe = new ServerProbe(ServerAddress.of(address), sockets, TIMEOUT_MILLIS);
        probe.summary = probe.word("srvr");
        if (!probe.refused.isEmpty()) {
            throw new IOException("add srvr to 4lw.commands.whitelist");
        }
        if (!probe.serves || probe.mode().equals("read-only")) {
            throw new IOException("the server has no quorum");
        }
        return probe.firstZxid()
                .orElseThrow(
                        () -> new IOException("it sent no zxid; if the port needs TLS, try --tls"));
    }

    private WordAnswer word(String word) throws IOException {
        WordAnswer answer =
                new WordAnswer(FourLetterWord.ask(target.address(), word, timeoutMillis, sockets));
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

    /** Creating a session is a transaction, so afterwards the current epoch has a zxid. */
    private void session(Connector connector) {
        ClientBuilder builder =
                connector.client(
                        ConnectString.of(target.address()), Duration.ofMillis(TIMEOUT_MILLIS));
        long before = System.currentTimeMillis();
        try (ZabraClient client = builder.connect()) {
            connector.credentials().forEach(each -> each.addTo(client));
            awaitLogin(client);
            long middle = (before + System.currentTimeMillis()) / 2;
            creator = OptionalLong.of(Members.creator(client.sessionId()));
            if (membership.isEmpty()) {
                byte[] text = client.get(Members.CONFIG).await().data();
                member(text == null ? "" : new String(text, StandardCharsets.UTF_8));
            }
            Matcher own =
                    Pattern.compile(
                                    "sid=0x"
                                            + Long.toHexString(client.sessionId())
                                            + ",.*?est=(\\d+)")
                            .matcher(word("cons").text());
            if (own.find()) {
                clockAheadMillis = OptionalLong.of(Long.parseLong(own.group(1)) - middle);
            }
            hasLimits = exists(client, LimitText.PATH);
            if (refusesFacts) {
                byte[] text = client.get(FACTS).await().data();
                take(new String(text, StandardCharsets.UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | ClientException e) {
            // The server may require a login, or lack the znode. The values stay empty.
            if (e instanceof ClientException refusal && Connector.isLoginFailure(refusal)) {
                loginError = refusal.getMessage();
            }
        }
    }

    private static void awaitLogin(ZabraClient client) throws InterruptedException {
        try {
            client.exists("/").await();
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

    /** Whether a session has found the znode of the limits. */
    public boolean hasLimits() {
        return hasLimits;
    }

    /** Asks again for the last transaction that it has applied; empty if it does not say. */
    public OptionalLong zxid() {
        try {
            return word("srvr").zxid();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /** The last transaction that it had applied when it was asked; empty if it did not say. */
    public OptionalLong firstZxid() {
        return summary.zxid();
    }

    /** Why the connection failed; empty if the server answered. */
    public String connectError() {
        return connectError;
    }

    /** Whether its machine answered that nothing listens at the port. */
    public boolean isPortClosed() {
        return portClosed;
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
        return status(id().orElse(-1), firstZxid().orElse(-1));
    }

    /** The same, for a caller that knows its id or its last transaction better. */
    public MemberStatus status(long sid, long zxid) {
        String address = ServerAddress.text(target.address());
        String role = serves ? mode() : "";
        Mode mode = connectError.isEmpty() ? Mode.of(role) : Mode.SILENT;
        String version =
                MemberStatus.version(facts.map(ServerFacts::build).orElse(summary.build()));
        return new MemberStatus(
                sid,
                address,
                mode,
                role,
                zxid,
                Counters.UNKNOWN,
                version,
                connectError,
                wrongCertificate,
                facts.or(() -> fromWords(sid)));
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
                        new ServerFacts.State(mode(), -1, -1, -1, "", Optional.empty(), 0, 0),
                        membership.map(Membership::text).orElse(""),
                        settings,
                        Optional.empty(),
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
        return mode().equals("standalone") ? OptionalLong.empty() : creator;
    }

    public ServerAddress target() {
        return target;
    }

    /** The id that is expected at its address, or else the one that it reports. */
    public OptionalLong id() {
        return target.sid().isPresent() ? target.sid() : sid();
    }

    /** Whether it reports another id. A session tells only the last eight bits. */
    public boolean isOtherServer() {
        return sid().isPresent() && Members.lastByte(sid().getAsLong() - id().getAsLong()) != 0;
    }

    /** The members that it knows; empty if it is standalone or does not report them. */
    public Optional<Membership> membership() {
        return membership;
    }

    /** How far its clock is ahead of ours; empty if {@code cons} is not allowed. */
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
