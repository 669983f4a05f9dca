package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.MEMBERS;
import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;
import static zabra.server.config.ConfigWarning.Kind.OTHER_VALUE;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Autocreate;
import zabra.network.http.HttpPortOptions;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.ConfigKey.Trait;

/** Builds the {@link EnsembleConfig}, unless the server is standalone. */
final class EnsembleAssembly {
    /**
     * The result of the assembly.
     *
     * @param config empty for a standalone server
     * @param listen this server's line, if it decides where the server listens for clients
     */
    record Assembled(Optional<EnsembleConfig> config, Optional<Member> listen) {
        static final Assembled ALONE = new Assembled(Optional.empty(), Optional.empty());
    }

    /** TTL znodes have the greatest server number in the top byte of their owner. */
    private static final int TTL_SID_MAX = 254;

    private static final int EMULATED_TTL_SID_MAX = 127;

    private final Settings settings;
    private final IndexedKeys families;

    EnsembleAssembly(Settings settings, IndexedKeys families) {
        this.settings = settings;
        this.families = families;
    }

    Assembled assemble(DataDirs dirs, IdentityConfig identity) {
        // A standalone server reports invalid values of ZooKeeper's keys, too.
        EnsembleKeys.KEYS.all().stream().filter(key -> !key.has(Trait.OWN)).forEach(settings::get);
        List.of(SessionKeys.LOCAL_SESSIONS, SessionKeys.LOCAL_SESSIONS_UPGRADING)
                .forEach(settings::get);
        QuorumSaslKeys.KEYS.all().forEach(settings::get);
        DynamicFile file = file(dirs);
        ServerLines servers = ServerLines.read(file.lines(), settings);
        if (!servers.hasServers()) {
            return withoutServers(servers);
        }
        if (!servers.isGood()) {
            return Assembled.ALONE;
        }
        boolean mayStandAlone = settings.get(EnsembleKeys.STANDALONE);
        if (!hasVoters(servers, mayStandAlone)) {
            return Assembled.ALONE;
        }
        if (servers.voterCount() == 1 && mayStandAlone) {
            return alone(servers);
        }
        return member(dirs.data(), identity, servers, file.version());
    }

    /** The membership lines, from either {@code zoo.cfg} or the dynamic file. */
    private DynamicFile file(DataDirs dirs) {
        List<RawSetting> here = families.membership();
        Path path = settings.get(EnsembleKeys.DYNAMIC_FILE);
        if (path == null) {
            return new DynamicFile(here, 0);
        }
        for (RawSetting line : here) {
            settings.problem(
                    line.origin()
                            + ": parameter: "
                            + line.name()
                            + " must be in a separate dynamic config file; move it into "
                            + path
                            + ", or remove dynamicConfigFile");
        }
        DynamicFile file = DynamicFile.read(path, settings);
        if (!file.lines().isEmpty()) {
            return file;
        }
        Optional<MemberData> data = MemberData.inOrRestored(dirs);
        if (data.isPresent()) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.DYNAMIC_FILE,
                            "this file gives no server lines. "
                                    + data.get().refusal()
                                    + ". To run alone on purpose, remove this key"));
        } else {
            settings.warnOfRisk(
                    ConfigRisk.NO_MEMBERS,
                    settings.setting(EnsembleKeys.DYNAMIC_FILE),
                    settings.say(
                            EnsembleKeys.DYNAMIC_FILE,
                            "this file has no server lines, so the server runs alone; if it belongs"
                                    + " to an ensemble, copy the lines from another server"));
        }
        return file;
    }

    private Assembled withoutServers(ServerLines servers) {
        warnOfQuorumLines(servers);
        if (!settings.get(EnsembleKeys.STANDALONE)) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.STANDALONE,
                            "standaloneEnabled = false then number of participants should be >0;"
                                    + " add lines server.N=host:2888:3888, or remove the key"));
        } else if (settings.get(EnsembleKeys.PEER_TYPE) == Member.Role.OBSERVER) {
            settings.warn(
                    NO_EFFECT,
                    EnsembleKeys.PEER_TYPE,
                    "no effect, because there are no lines server.N: the server stands"
                            + " alone, as in ZooKeeper");
        }
        return Assembled.ALONE;
    }

    private void warnOfQuorumLines(ServerLines servers) {
        for (RawSetting line : servers.quorumLines()) {
            settings.warn(
                    NO_EFFECT,
                    line.setting(),
                    line.origin() + ": " + line.name() + " has no effect without an ensemble");
        }
    }

    private boolean hasVoters(ServerLines servers, boolean mayStandAlone) {
        long voters = servers.voterCount();
        if (voters == 0) {
            settings.problem(
                    servers.place()
                            + ": "
                            + servers.names()
                            + ": Observers w/o participants is an invalid configuration; leave"
                            + " :observer out of at least one line");
            return false;
        }
        if (voters == 1 && servers.members().size() > 1 && mayStandAlone) {
            settings.problem(
                    servers.place()
                            + ": "
                            + servers.names()
                            + ": Observers w/o quorum is an invalid configuration; add"
                            + " participants, or the line standaloneEnabled=false");
            return false;
        }
        return true;
    }

    private Assembled alone(ServerLines servers) {
        settings.warn(
                MEMBERS,
                "one server",
                servers.place()
                        + ": Invalid configuration, only one server specified (ignoring): the"
                        + " server stands alone");
        warnOfQuorumLines(servers);
        return new Assembled(
                Optional.empty(), Optional.of(servers.members().firstEntry().getValue()));
    }

    private Assembled member(
            Path dataDir, IdentityConfig identity, ServerLines servers, long version) {
        requireLimit(EnsembleKeys.INIT_LIMIT, 10);
        requireLimit(EnsembleKeys.SYNC_LIMIT, 5);
        Optional<Membership> membership =
                servers.membership(version, settings.get(EnsembleKeys.MULTI_ADDRESS));
        if (membership.isEmpty()) {
            return Assembled.ALONE;
        }
        Optional<StatefulSetConfig> set = scaling(identity, servers);
        set.ifPresent(pods -> servers.expect(identity.member().orElseThrow(), pods.example()));
        OptionalLong sid =
                identity.member().isPresent()
                        ? MyId.named(identity, servers, settings)
                        : MyId.read(dataDir, servers, settings);
        if (sid.isEmpty()) {
            return Assembled.ALONE;
        }
        warnOfCount(servers);
        Member self = membership.get().members().get(sid.getAsLong());
        if (self == null) {
            self = set.orElseThrow().member(sid.getAsLong());
        }
        checkTtl(self.sid(), servers);
        checkRole(self, servers);
        checkClientAddress(self, servers);
        Optional<Member> listen =
                settings.get(EnsembleKeys.CLIENT_ADVERTISED) ? Optional.empty() : Optional.of(self);
        return new Assembled(Optional.of(config(self, membership.get(), set)), listen);
    }

    /** The StatefulSet that this server belongs to, if its replicas are the voters. */
    private Optional<StatefulSetConfig> scaling(IdentityConfig identity, ServerLines servers) {
        if (settings.get(EnsembleKeys.MEMBER_SCALING) == Scaling.OFF) {
            return Optional.empty();
        }
        Optional<StatefulSetConfig> set =
                StatefulSetConfig.of(identity, servers.members().values());
        if (!settings.get(EnsembleKeys.RECONFIG)) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.MEMBER_SCALING,
                            "the members cannot change; add the line reconfigEnabled=true"));
        } else if (set.isEmpty()) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.MEMBER_SCALING,
                            "no server.N line has a host that begins with the name of its pod; set"
                                    + " member.name to the name of this pod, such as zabra-0, and"
                                    + " use hosts such as zabra-0.zabra-headless"));
        }
        return set;
    }

    private EnsembleConfig config(
            Member self, Membership membership, Optional<StatefulSetConfig> set) {
        return new EnsembleConfig(
                self,
                membership,
                settings.get(EnsembleKeys.RECONFIG),
                settings.get(EnsembleKeys.STANDALONE) ? 2 : 1,
                set,
                Optional.empty(),
                settings.get(EnsembleKeys.CLIENT_ADVERTISED),
                settings.get(EnsembleKeys.CLIENT_SPREAD),
                settings.get(EnsembleKeys.INIT_LIMIT),
                settings.get(EnsembleKeys.SYNC_LIMIT),
                settings.get(EnsembleKeys.WINDOW),
                settings.get(EnsembleKeys.HISTORY_SHARE),
                settings.get(EnsembleKeys.ALWAYS_SNAPSHOT),
                settings.get(StorageKeys.DB_AUTOCREATE) == Autocreate.AGREED,
                stopWaitSeconds(),
                leaderServes(membership),
                settings.get(EnsembleKeys.MEMBER_ZONE),
                settings.get(EnsembleKeys.MEMBER_LEADER),
                new QuorumPortsConfig(
                        settings.get(EnsembleKeys.LISTEN_ON_ALL),
                        settings.get(EnsembleKeys.BIND_RETRIES),
                        settings.get(EnsembleKeys.CONNECT_TIMEOUT),
                        settings.get(EnsembleKeys.HANDSHAKE_TIMEOUT),
                        settings.get(EnsembleKeys.MULTI_ADDRESS),
                        new TlsAssembly(settings).servers(membership),
                        QuorumSaslKeys.options(settings),
                        failoverTimeoutMillis(),
                        settings.get(EnsembleKeys.MEMBER_ADMIT)),
                new MemberOptions(
                        settings.get(SessionKeys.LOCAL_SESSIONS),
                        settings.get(SessionKeys.LOCAL_SESSIONS_UPGRADING),
                        settings.get(SessionKeys.READ_ONLY_MODE)));
    }

    private boolean leaderServes(Membership membership) {
        boolean serves = settings.get(EnsembleKeys.LEADER_SERVES);
        if (!serves && membership.members().size() == 1) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.LEADER_SERVES,
                            "this server is the only one, so nobody would serve clients; remove"
                                    + " the key, or add servers"));
        }
        return serves;
    }

    private int failoverTimeoutMillis() {
        int millis = settings.get(EnsembleKeys.FAILOVER_TIMEOUT);
        if (millis > 0 && millis < QuorumPortsConfig.FAILOVER_TIMEOUT_MILLIS_MIN) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.FAILOVER_TIMEOUT,
                            "the unit is milliseconds; use at least "
                                    + QuorumPortsConfig.FAILOVER_TIMEOUT_MILLIS_MIN
                                    + ", or 0 to wait for syncLimit"));
        }
        return millis;
    }

    private int stopWaitSeconds() {
        int seconds = settings.get(EnsembleKeys.MEMBER_STOP_WAIT);
        if (seconds > 0 && settings.get(MonitorKeys.HEALTH_PORT) == HttpPortOptions.NONE) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.MEMBER_STOP_WAIT,
                            "it asks the other servers on health.port, which is not set; set the"
                                    + " same health.port on every server"));
        }
        return seconds;
    }

    private void requireLimit(ConfigKey.Applied<Integer> key, int example) {
        if (settings.get(key) == 0 && !settings.isInvalid(key)) {
            String text = settings.missing(key, example);
            settings.problem(settings.has(key) ? settings.say(key, text) : text);
        }
    }

    private void warnOfCount(ServerLines servers) {
        long voters = servers.voterCount();
        if (voters == 2) {
            settings.warn(
                    MEMBERS,
                    "two voters",
                    servers.place()
                            + ": No server failure will be tolerated. You need at least 3"
                            + " servers.");
        } else if (voters % 2 == 0) {
            settings.warn(
                    MEMBERS,
                    "even number",
                    servers.place()
                            + ": Non-optimal configuration, consider an odd number of servers.");
        }
    }

    private void checkTtl(long sid, ServerLines servers) {
        boolean emulated = settings.get(ZnodeKeys.EMULATE_353_TTL);
        int most = emulated ? EMULATED_TTL_SID_MAX : TTL_SID_MAX;
        if (settings.get(ZnodeKeys.EXTENDED_TYPES) && sid > most) {
            settings.problem(
                    settings.say(
                            ZnodeKeys.EXTENDED_TYPES,
                            "the number of this server, "
                                    + sid
                                    + ", is too large: with TTL znodes it is at most "
                                    + most
                                    + "; renumber "
                                    + servers.origin(sid).name()
                                    + " and myid, or remove the key"));
        }
    }

    /** The line in the list wins, as in ZooKeeper. */
    private void checkRole(Member self, ServerLines servers) {
        if (settings.has(EnsembleKeys.PEER_TYPE)
                && settings.get(EnsembleKeys.PEER_TYPE) != self.role()) {
            settings.warn(
                    OTHER_VALUE,
                    EnsembleKeys.PEER_TYPE,
                    "Peer type from servers list ("
                            + self.role()
                            + ", "
                            + servers.origin(self.sid()).origin()
                            + ") doesn't match peerType. Defaulting to servers list.");
        }
    }

    private void checkClientAddress(Member self, ServerLines servers) {
        int port = settings.get(BasicKeys.CLIENT_PORT);
        if (settings.get(EnsembleKeys.CLIENT_ADVERTISED)) {
            if (port == 0 && settings.get(TlsKeys.PORT) == 0) {
                settings.problem(
                        settings.say(
                                EnsembleKeys.CLIENT_ADVERTISED,
                                "the server lines do not say where this server listens for clients"
                                        + " then; add a line clientPort=2181"));
            }
            return;
        }
        if (port == 0 || self.client().isEmpty()) {
            return;
        }
        PeerAddress said = self.client().get();
        String host = settings.get(BasicKeys.CLIENT_PORT_ADDRESS);
        boolean everywhere = host.isEmpty() || host.equals("0.0.0.0");
        // Every address, as clientPort alone means, is narrowed by what the server line says.
        if (said.port() != port || (said.isWildcard() && !everywhere)) {
            settings.problem(
                    settings.say(
                            BasicKeys.CLIENT_PORT,
                            "client address for this server (id = "
                                    + self.sid()
                                    + ") in static config file is "
                                    + (everywhere ? "0.0.0.0" : host)
                                    + ":"
                                    + port
                                    + " is different from client address found in dynamic file: "
                                    + said
                                    + " ("
                                    + servers.origin(self.sid()).origin()
                                    + "); "
                                    + (said.port() == port
                                            ? "end that server line with ;"
                                                    + host
                                                    + ":"
                                                    + port
                                                    + ", because of clientPortAddress"
                                            : "remove one of them")));
        }
    }
}
