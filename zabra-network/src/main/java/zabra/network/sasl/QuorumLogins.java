package zabra.network.sasl;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Begins the SASL exchanges between servers, on either side. Thread-safe. */
public final class QuorumLogins {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumLogins.class);

    /** What ZooKeeper's servers expect of one another. */
    private static final Acceptor.Digest DIGEST =
            new Acceptor.Digest("zookeeper-quorum", "zk-quorum-sasl-md5");

    private static final String ANY_HOST = "_HOST";
    private static final byte[] EMPTY = {};

    private final QuorumSaslOptions options;
    private final Supplier<Set<String>> hosts;
    private final Acceptor acceptor;

    /** How this server logs in to others; null where it does not. */
    private final SaslLogin learner;

    private final Optional<String> ownLoginProblem;
    private final Sections sections;

    /**
     * What the JAAS file has said, so that a reload can compare two readings. It has passwords.
     *
     * @param accepted the passwords by user, or the Kerberos options under the empty name
     * @param own the options of this server's login; empty if the server does not log in
     */
    private record Sections(Map<String, ?> accepted, Map<String, ?> own) {}

    private QuorumLogins(
            QuorumSaslOptions options,
            Supplier<Set<String>> hosts,
            Acceptor acceptor,
            SaslLogin learner,
            Optional<String> ownLoginProblem,
            Sections sections) {
        this.sections = sections;
        this.ownLoginProblem = ownLoginProblem;
        this.options = options;
        this.hosts = hosts;
        this.acceptor = acceptor;
        this.learner = learner;
    }

    /**
     * Reads the JAAS file, and logs this server in where it says Kerberos.
     *
     * @param hosts those of the ensemble's config, as of now: a principal must be of one of them
     * @throws IOException where the file cannot be used, or Kerberos refuses this server
     */
    public static QuorumLogins start(QuorumSaslOptions options, Supplier<Set<String>> hosts)
            throws IOException {
        JaasSection server = section(options, options.serverSection());
        Map<String, String> users = server.isKerberos() ? Map.of() : users(options, server);
        Acceptor acceptor =
                server.isKerberos()
                        ? Acceptor.byKerberos(server)
                        : Acceptor.byPasswords(new Passwords(users, Map.of()), DIGEST);
        Map<String, ?> accepted = server.isKerberos() ? Map.of("", server.options()) : users;
        if (!options.proves()) {
            return new QuorumLogins(
                    options,
                    hosts,
                    acceptor,
                    null,
                    Optional.empty(),
                    new Sections(accepted, Map.of()));
        }
        JaasSection learner = section(options, options.learnerSection());
        if (!learner.isKerberos() && learner.option("username").isEmpty()) {
            throw new IOException(
                    "the JAAS file "
                            + options.jaasFile()
                            + ": section "
                            + learner.name()
                            + " does not say who this server is; expected username=\"NAME\" and"
                            + " password=\"PASSWORD\"");
        }
        return new QuorumLogins(
                options,
                hosts,
                acceptor,
                SaslLogin.ofServer(learner, DIGEST),
                mismatch(learner, server),
                new Sections(accepted, learner.options()));
    }

    private static Optional<String> mismatch(JaasSection learner, JaasSection server)
            throws IOException {
        boolean accepted =
                learner.isKerberos()
                        ? server.isKerberos()
                        : learner.option("password")
                                .equals(server.users(_ -> {}).get(learner.option("username")));
        return accepted
                ? Optional.empty()
                : Optional.of(
                        "Section "
                                + server.name()
                                + " of the JAAS file does not accept the login of section "
                                + learner.name()
                                + ".");
    }

    /** Why a server with the same JAAS file would refuse this one; empty if it would not. */
    public Optional<String> ownLoginProblem() {
        return ownLoginProblem;
    }

    /** The same logins for the servers on these hosts. */
    public QuorumLogins withHosts(Supplier<Set<String>> members) {
        return new QuorumLogins(options, members, acceptor, learner, ownLoginProblem, sections);
    }

    /**
     * The name with which this server logs in to others; empty with Kerberos, or without a login.
     */
    public String user() {
        return Objects.toString(sections.own.get("username"), "");
    }

    /** Whether both log in to other servers in the same way. */
    public boolean connectsAs(QuorumLogins other) {
        return proves() == other.proves() && sections.own.equals(other.sections.own);
    }

    /**
     * The users whose earlier login this server would refuse. The empty name stands for Kerberos.
     */
    public Set<String> dropsUsersOf(QuorumLogins earlier) {
        Map<String, ?> before = earlier.sections.accepted;
        return before.keySet().stream()
                .filter(user -> !before.get(user).equals(sections.accepted.get(user)))
                .collect(Collectors.toSet());
    }

    /** How the users differ with which other servers can log in. */
    public UserChanges changesSince(QuorumLogins earlier) {
        return UserChanges.between(earlier.acceptor.passwords(), acceptor.passwords());
    }

    /** Whether both come from the same keys and sections. */
    public boolean isSameAs(QuorumLogins other) {
        return options.equals(other.options) && sections.equals(other.sections);
    }

    private static JaasSection section(QuorumSaslOptions options, String name) throws IOException {
        JaasSection section = JaasSection.read(options.jaasFile(), name);
        if (section == null) {
            throw new IOException(
                    "the JAAS file "
                            + options.jaasFile()
                            + " has no section "
                            + name
                            + ", which servers need to authenticate to each other; add it, or"
                            + " remove quorum.auth.enableSasl"
                            + JaasTypos.asCause(options.jaasFile()));
        }
        if (!section.isKerberos() && !options.passwordsAllowed()) {
            throw new IOException(
                    "fips-mode=true forbids passwords between servers, because they are checked by"
                            + " MD5, and section "
                            + name
                            + " of the JAAS file "
                            + options.jaasFile()
                            + " has some; use Kerberos, or remove fips-mode");
        }
        return section;
    }

    private static Map<String, String> users(QuorumSaslOptions options, JaasSection section)
            throws IOException {
        Map<String, String> users = section.users(LOG::warn);
        if (users.isEmpty()) {
            String problem = section.namesNoUser(options.jaasFile());
            if (options.demands()) {
                throw new IOException(problem);
            }
            LOG.warn(problem);
        }
        return users;
    }

    /** Whether this server proves who it is where it connects. */
    public boolean proves() {
        return options.proves();
    }

    /** False if this server uses Kerberos, and no KDC answered. */
    public boolean isVerified() {
        return acceptor.isVerified() && (learner == null || learner.isVerified());
    }

    /** Whether it refuses those who do not. */
    public boolean demands() {
        return options.demands();
    }

    /** Another server connected, and is about to prove who it is. */
    public QuorumExchange accept() throws SaslException {
        return new Asking(acceptor.begin());
    }

    /**
     * This server connected. May wait for the network.
     *
     * @param host of the other one, as the config names it
     */
    public QuorumExchange connect(String host) throws SaslException {
        String service = options.servicePrincipal();
        return new Proving(
                options.canonicalNames() && service.contains(ANY_HOST)
                        ? learner.beginByCanonicalName(
                                name -> service.replace(ANY_HOST, name),
                                InetSocketAddress.createUnresolved(host, 0))
                        : learner.begin(service.replace(ANY_HOST, host)));
    }

    private boolean isMember(String host) {
        Set<String> members = hosts.get();
        return members.contains(host.toLowerCase(Locale.ROOT))
                || (options.canonicalNames()
                        && members.stream()
                                .map(CanonicalName::of)
                                .anyMatch(host::equalsIgnoreCase));
    }

    private final class Asking implements QuorumExchange {
        private final Acceptor.Accepting exchange;

        Asking(Acceptor.Accepting exchange) {
            this.exchange = exchange;
        }

        @Override
        public byte[] answer(byte[] token) throws SaslException {
            byte[] answer;
            try {
                answer = exchange.answer(token);
            } catch (SaslException e) {
                throw new SaslException(LoginProblem.ofExchange(e), e);
            }
            if (exchange.isComplete() && acceptor.isKerberos()) {
                checkHost(exchange.proved());
            }
            return answer;
        }

        /** A realm has many services; only those on the ensemble's machines are its servers. */
        private void checkHost(String proved) throws SaslException {
            String host = PrincipalName.parse(proved).host();
            if (host == null || !isMember(host)) {
                throw new SaslException(
                        "it is "
                                + proved
                                + ", and the configuration has no server on that host; use a"
                                + " principal NAME/HOST@REALM whose HOST is in the server list. If"
                                + " the list has aliases, set kerberos.canonicalizeHostNames=true."
                                + " Add a new server with zabra ensemble add --observer-first");
            }
        }

        @Override
        public boolean isComplete() {
            return exchange.isComplete();
        }

        @Override
        public void end() {
            exchange.end();
        }
    }

    private static final class Proving implements QuorumExchange {
        private final SaslClient client;
        private boolean begun;

        Proving(SaslClient client) {
            this.client = client;
        }

        @Override
        public byte[] answer(byte[] token) throws SaslException {
            boolean silent = !begun && !client.hasInitialResponse();
            begun = true;
            if (silent) {
                return EMPTY;
            }
            return client.evaluateChallenge(token);
        }

        @Override
        public boolean isComplete() {
            return client.isComplete();
        }

        @Override
        public void end() {
            try {
                client.dispose();
            } catch (SaslException e) {
                LOG.debug("Disposing of an exchange", e);
            }
        }
    }
}
