package zabra.server.config;

import static zabra.server.config.Proof.CLIENTS;
import static zabra.server.config.Proof.MEMBERS;
import static zabra.server.config.Proof.NONE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.choice;
import static zabra.server.config.Values.decimal;
import static zabra.server.config.Values.exactlyYesOrNo;
import static zabra.server.config.Values.file;
import static zabra.server.config.Values.matching;
import static zabra.server.config.Values.oneOf;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.trueOrFalse;
import static zabra.server.config.Values.whole;

import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import zabra.consensus.quorum.Member.Role;
import zabra.protocol.quorum.LeaderPreference;
import zabra.server.config.ConfigKey.Applied;

/** The keys of an ensemble and of its members. */
final class EnsembleKeys {
    static final KeyGroup KEYS = new KeyGroup("Ensemble");

    static final Applied<Integer> INIT_LIMIT =
            KEYS.plain("initLimit", whole(0, 1_000_000, "(ticks)"), 0)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "ticks without any data from the other side before a server gives up"
                                    + " connecting and synchronizing; required in an ensemble");
    static final Applied<Integer> SYNC_LIMIT =
            KEYS.plain("syncLimit", whole(0, 1_000_000, "(ticks)"), 0)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "ticks without a message before the leader drops a follower, or a"
                                + " follower its leader; also the longest recurring pause that the"
                                + " fast failover learns to tolerate; required in an ensemble");
    static final Applied<Integer> FAILOVER_TIMEOUT =
            KEYS.own("failover.timeoutMs", whole(0, 600_000, "milliseconds"), 500)
                    .provedBy(START)
                    .onlyTo(Direction.LOOSER)
                    .means(
                            "silence after which a quorum of followers [replaces its"
                                    + " leader](failover.md), in ms; 100 to 600000, or 0 for"
                                    + " ZooKeeper's timing");
    static final Applied<Role> PEER_TYPE =
            KEYS.plain(
                            "peerType",
                            oneOf(Role.values(), "participant or observer"),
                            Role.PARTICIPANT)
                    .provedBy(START)
                    .means(
                            "`observer`: this server does not vote. The role in its `server.N` line"
                                    + " overrides this key");
    static final Applied<Boolean> STANDALONE =
            KEYS.plain("standaloneEnabled", trueOrFalse(), true)
                    .provedBy(START)
                    .means("a single voter runs alone; false: it is an ensemble of one");
    static final Applied<Path> DYNAMIC_FILE =
            KEYS.plain("dynamicConfigFile", file(), null)
                    .provedBy(START)
                    .means(
                            "a file with the lines `server.N`, `group.N` and `weight.N`, which are"
                                    + " then not in `zoo.cfg`");
    static final Applied<Boolean> MULTI_ADDRESS =
            KEYS.prefixed("multiAddress.enabled", trueOrFalse(), false)
                    .provedBy(NONE)
                    .means("a server may have several addresses");
    static final Applied<Boolean> LISTEN_ON_ALL =
            KEYS.plain("quorumListenOnAllIPs", trueOrFalse(), false)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("the quorum port and the election port listen on all addresses");
    static final Applied<Integer> BIND_RETRIES =
            KEYS.prefixed("electionPortBindRetry", atLeast(0, ""), 3)
                    .provedBy(START)
                    .means(
                            "how often the server tries to open a quorum or election port that is"
                                    + " in use; 0: for ever");
    static final Applied<Integer> CONNECT_TIMEOUT =
            KEYS.prefixed("cnxTimeout", atLeast(1, "(ms)"), 5000)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("time to connect to another server, in ms");
    static final Applied<Integer> HANDSHAKE_TIMEOUT =
            KEYS.prefixed("quorumCnxnTimeoutMs", atLeast(-1, "(ms)"), -1)
                    .provedBy(NONE)
                    .means(
                            "time in which an election connection must identify itself, in ms; -1:"
                                    + " `syncLimit`");
    static final Applied<Boolean> LEADER_SERVES =
            KEYS.prefixed("leaderServes", exactlyYesOrNo(true, "a leader serves clients"), true)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "`no`: while a server leads, clients can only connect to the others."
                                    + " `/readyz` reports it as ready all the same");
    static final Applied<Integer> WINDOW =
            KEYS.prefixed("commitLogCount", atLeast(1, ""), 500)
                    .provedBy(START)
                    .means(
                            "recent transactions that are kept in memory for followers and"
                                    + " observers, at least, if they fit into the [memory"
                                    + " budget](limits.md)");
    static final Applied<Double> HISTORY_SHARE =
            KEYS.prefixed("snapshotSizeFactor", decimal(), 0.33)
                    .provedBy(START)
                    .means(
                            "a follower gets missing transactions from the log if they are smaller"
                                + " than this share of a snapshot, otherwise a snapshot; negative:"
                                + " always a snapshot");
    static final Applied<Boolean> ALWAYS_SNAPSHOT =
            KEYS.prefixed("forceSnapshotSync", onlyTrue(), false)
                    .provedBy(START)
                    .means("a follower or observer that lacks anything gets a snapshot");
    static final Applied<Boolean> RECONFIG =
            KEYS.plain("reconfigEnabled", trueOrFalse(), false)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "the members of the ensemble may be changed while it runs; set it on"
                                    + " every server");
    static final Applied<Boolean> CONFIG_UPDATE =
            KEYS.own("config.update", trueOrFalse(), true)
                    .provedBy(START)
                    .means(
                            "with `reconfigEnabled=true`, `zoo.cfg` follows the members of the"
                                    + " ensemble, as in ZooKeeper, see"
                                    + " [Members](members.md#where-the-servers-store-the-members)."
                                    + " Other lines and comments stay");
    static final Applied<String> MEMBER_NAME =
            KEYS.own(
                            "member.name",
                            matching(
                                    "(.*-)?[0-9]{1,3}",
                                    "a name that ends with a number, such as zabra-0"),
                            "")
                    .provedBy(START)
                    .means(
                            "a name that ends with a number, such as the name of a pod. It defines"
                                    + " the number of this server, instead of `myid`");
    static final Applied<Integer> MEMBER_FIRST =
            KEYS.own("member.first", whole(0, 255, ""), 1)
                    .provedBy(START)
                    .means("the number of the server whose name ends with 0");
    static final Applied<Boolean> CLIENT_ADVERTISED =
            KEYS.own("client.advertised", trueOrFalse(), false)
                    .provedBy(CLIENTS)
                    .means(
                            "the client address in a `server.N` line is only what clients are told,"
                                    + " for example that of a load balancer. The server listens on"
                                    + " `clientPort`");
    static final Applied<Boolean> CLIENT_SPREAD =
            KEYS.own("client.spread", trueOrFalse(), false)
                    .provedBy(START)
                    .means(
                            "when this server has far more clients than the others, it disconnects"
                                + " a few at a time. They connect to another server, and keep their"
                                + " sessions and watches. `/commands/spread_clients` does it"
                                + " [once](monitoring.md#commands-that-change-something)");
    static final Applied<Scaling> MEMBER_SCALING =
            KEYS.own("member.scaling", oneOf(Scaling.values(), "off or kubernetes"), Scaling.OFF)
                    .provedBy(NONE)
                    .means(
                            "with `kubernetes`, the replicas of this server's StatefulSet are the"
                                    + " voters: the leader adds and removes them, see"
                                    + " [Kubernetes](kubernetes.md#scale). It needs"
                                    + " `reconfigEnabled=true` and `member.name`");
    static final Applied<Integer> MEMBER_STOP_WAIT =
            KEYS.own("member.stopWaitSeconds", whole(0, 86_400, "seconds"), 0)
                    .provedBy(START)
                    .means(
                            "a voter that is asked to stop keeps serving for up to this time while"
                                + " the other voters are not a quorum without it; needs the same"
                                + " `health.port` on every Zabra server. It asks ZooKeeper at the"
                                + " plain client port of its `server.N` line");
    static final Applied<String> MEMBER_ZONE =
            KEYS.own(
                            "member.zone",
                            matching(
                                    "([A-Za-z0-9][-A-Za-z0-9._]{0,62})?",
                                    "up to 63 letters, digits, and - . _"),
                            "")
                    .live()
                    .provedBy(START)
                    .means(
                            "the zone, room or rack of this server. Servers with the same zone can"
                                    + " fail together");
    static final Applied<LeaderPreference> MEMBER_LEADER =
            KEYS.own(
                            "member.leader",
                            choice(
                                    Map.of(
                                            "preferred",
                                            LeaderPreference.PREFERRED,
                                            "normal",
                                            LeaderPreference.NORMAL,
                                            "last-resort",
                                            LeaderPreference.LAST_RESORT),
                                    "preferred, normal or last-resort"),
                            LeaderPreference.NORMAL)
                    .live()
                    .provedBy(START)
                    .means(
                            "`preferred`: this server [takes over](members.md#choose-the-leader)"
                                + " when it has followed for a minute. `last-resort`: it leads only"
                                + " until another server can");
    static final Applied<Boolean> MEMBER_ADMIT =
            KEYS.own(
                            "member.admit",
                            choice(Map.of("any", false, "listed", true), "any or listed"),
                            false)
                    .showsDefault("any")
                    .live()
                    .provedBy(MEMBERS)
                    .means(
                            "`listed`: [only members and announced"
                                + " servers](security.md#admit-only-listed-servers) can join."
                                + " Without the key, a required login shuts out unlisted servers,"
                                + " too");
    static final Applied<String> CLUSTER_NAME =
            KEYS.own(
                            "cluster.name",
                            matching(
                                    "[A-Za-z0-9][-A-Za-z0-9._/]{0,199}",
                                    "up to 200 letters, digits, and - . _ /"),
                            "")
                    .provedBy(START)
                    .means(
                            "name of the ensemble; the server refuses a data directory of another"
                                    + " ensemble");

    private EnsembleKeys() {}

    /** The server id from {@code member.name}; empty if {@code myid} supplies it. */
    static OptionalLong memberId(Settings settings) {
        String name = settings.get(MEMBER_NAME);
        if (name.isEmpty()) {
            return OptionalLong.empty();
        }
        int ordinal = Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
        return OptionalLong.of((long) settings.get(MEMBER_FIRST) + ordinal);
    }
}
