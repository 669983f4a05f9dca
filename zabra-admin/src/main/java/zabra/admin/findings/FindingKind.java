package zabra.admin.findings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding.Severity;

/**
 * Declares every finding of {@code zabra status} and {@code zabra check}. The status lists findings
 * of one severity in this order. {@code dev/reference} writes docs/findings.md from these
 * declarations. Scripts and {@code --accept} use the ids, so a released id must stay.
 */
public enum FindingKind {
    ENSEMBLE_DOWN(
            "ensemble-down",
            Scope.STATUS,
            Severity.BLOCKER,
            StopRule.UNKNOWN,
            "no server answers at its client address",
            "Start the servers, or look at the network. If they need TLS, use --tls."),
    ENSEMBLE_LEADERS(
            "ensemble-leaders",
            Scope.STATUS,
            Severity.BLOCKER,
            StopRule.WAIT,
            "two servers lead",
            "Check again in a minute."),
    ENSEMBLE_NO_QUORUM(
            "ensemble-no-quorum",
            Scope.STATUS,
            Severity.BLOCKER,
            StopRule.WAIT,
            "the servers say that they have no leader with a quorum",
            "Mend the cause that the servers name below. If they name none, read their logs."),
    ENSEMBLE_STALLED(
            "ensemble-stalled",
            Scope.STATUS,
            Severity.BLOCKER,
            StopRule.WAIT,
            "writes have waited three seconds for the disks",
            "Look at the disks of dataLogDir."),
    SERVER_MEMORY_FULL(
            "server-memory-full",
            Scope.STATUS,
            Severity.BLOCKER,
            StopRule.NONE,
            "a server refuses writes that add data",
            "Delete znodes, or give all servers more heap."),
    ACCESS_UNREADABLE(
            "access-unreadable",
            Scope.STATUS,
            Severity.BLOCKER,
            StopRule.NONE,
            "the servers cannot read the [access rules](access.md), so only administrators have"
                    + " access",
            "Run zabra access off, and apply the rules again."),
    ENSEMBLE_CONTRADICTION(
            "ensemble-contradiction",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "running servers disagree about who is who: their lines differ by more than one voter,"
                    + " or two machines have one number",
            "If you have only started new servers, stop them, and add one voter at a time."
                    + " Otherwise stop the clients until all servers run with the same lines:"
                    + " docs/members.md#without-reconfiguration"),
    ENSEMBLE_AT_RISK(
            "ensemble-at-risk",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.ENDANGERS,
            "servers are missing, and the next failure stops all writes",
            "Bring back the missing servers before you stop any other."),
    ENSEMBLE_FAILOVER(
            "ensemble-failover",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.ENDANGERS,
            "after the loss of the named server or zone, the others may be unable to elect a"
                    + " leader, to commit or to take the clients",
            "Mend the connections and disks that the other findings name. Until then, do not stop"
                    + " these servers."),
    ENSEMBLE_LINK(
            "ensemble-link",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.WAIT,
            "a member cannot open a new connection to a port of a voter",
            "Check the firewall, the routes, the MTU, the host name, the certificates and the"
                    + " logins of these servers."),
    SERVER_DOWN(
            "server-down",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.DISCOUNTS,
            "a member takes no connection at its client address",
            "Start it. If it runs, it may be frozen, or cut off from here."),
    SERVER_NOT_SERVING(
            "server-not-serving",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.WAIT,
            "a member runs, but has no leader",
            "Wait until it serves; its log says what it waits for."),
    SERVER_OUTSIDE(
            "server-outside",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.WAIT,
            "a member runs alone, outside the ensemble",
            "Look at its server lines and its log."),
    SERVER_NO_MEMBER(
            "server-no-member",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server follows the leader, but is not among the members",
            "Stop it, or add it with zabra ensemble add."),
    SERVER_LAGS(
            "server-lags",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.WAIT,
            "a member lacks more than 10,000 of the leader's transactions, or a command has waited"
                    + " three seconds for it to catch up",
            "Wait until it has caught up. If it does not, look at its disk and its network."),
    SERVER_DISK_SLOW(
            "server-disk-slow",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.DISCOUNTS,
            "a server's log waits for the disk",
            "Look at the disk of dataLogDir."),
    SERVER_DISK_FAILS(
            "server-disk-fails",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.DISQUALIFIES,
            "a disk takes no new file, or does not answer",
            "Check the space, the inodes, the mount and the permissions of dataDir and"
                    + " dataLogDir."),
    SERVER_DIGEST(
            "server-digest",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server's data has differed from the leader's since that server started",
            "Compare the servers' data. A wrong one gets the right data when it starts with an"
                    + " empty version-2."),
    SERVER_DAMAGED(
            "server-damaged",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server has [damaged files](recovery.md#damaged-files)",
            "Check the disk, and wait until the server has replaced the data:"
                    + " docs/recovery.md#damaged-files"),
    SERVER_LOG_MISSING(
            "server-log-missing",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server has [no transaction log](recovery.md#a-lost-log), and does not vote until"
                    + " it has copied the data",
            "Mount the volume, or correct dataLogDir, and restart the server. If the log is lost"
                    + " for good and nobody leads, see docs/recovery.md#a-lost-log"),
    SERVER_LOG_LOST(
            "server-log-lost",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server has started without its transaction log, so acknowledged writes may be lost",
            "Look at dataLogDir and at the data, and then delete version-2/lostLog in dataDir:"
                    + " docs/recovery.md#a-lost-log"),
    SERVER_TLS_CROWD(
            "server-tls-crowd",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server has [turned TLS clients away](tls.md#a-crowd-of-clients) in the last minute,"
                    + " because too many came at once",
            "After a restart, wait: the clients try again. If sessions have expired, give the"
                + " servers more cores, or set tls.boringSsl=true. If this lasts, an address may"
                + " flood the port: lower maxClientCnxns."),
    SERVER_READ_CROWD(
            "server-read-crowd",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "[long replies have waited](sizing.md#crowds) in the last minute, because many clients"
                + " read at once. It is a warning only if more than a tenth of those clients have"
                + " lost their connections",
            "Find the large znode or list with zabra top. Make it smaller, or change it less often."
                + " Or add servers, or give the servers more bandwidth or cores. If clients lose"
                + " their connections, raise their session timeout."),
    SERVER_ALONE(
            "server-alone",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.OUTAGE,
            "the server is no member of an ensemble",
            "Run an ensemble of three servers."),
    RESTART_FAILS(
            "restart-fails",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.FORBIDS,
            "a server would not start again, or would start without its data or its log",
            "Correct that before the server stops."),
    RESTART_DIFFERS(
            "restart-differs",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server's files have settings, members or logins that wait for a [reload](reload.md)"
                    + " or a restart",
            "To apply the change, run zabra reload zoo.cfg. If nobody meant it, take it back."),
    CAPACITY_CONNECTIONS(
            "capacity-connections",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.OVERLOADS,
            "the other servers could not take the connections of the named server, for one address"
                    + " or in all",
            "Raise that limit on all servers, or let the clients open fewer connections. zabra who"
                    + " lists the clients."),
    CAPACITY_ZNODE_SIZE(
            "capacity-znode-size",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a znode is nearly too large for a request",
            "Split or compress the data, or raise jute.maxbuffer on all servers and clients."),
    CAPACITY_CHILD_LIST(
            "capacity-child-list",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a list of children is nearly too large for a client",
            "Delete children, spread them over more parents, or raise jute.maxbuffer in all clients"
                    + " that list them."),
    CAPACITY_SEQUENCE_COUNTER(
            "capacity-sequence-counter",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a parent has few sequence numbers left",
            "Let the clients use a new parent, or delete this one and create it again."),
    CAPACITY_SESSION_EPHEMERALS(
            "capacity-session-ephemerals",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a session has nearly too many ephemerals for ZooKeeper",
            "Spread the ephemerals over more sessions, or shorten their paths. Zabra can close a"
                    + " larger session, but ZooKeeper writes a transaction that it cannot read."),
    CAPACITY_SESSION_WATCHES(
            "capacity-session-watches",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a session has nearly too many watches for a reconnection",
            "Use fewer watches, or a recursive one. Beyond the limit a client can only reconnect if"
                    + " it splits that request, as ZooKeeper's Java client does."),
    CAPACITY_TENANT_EPHEMERALS(
            "capacity-tenant-ephemerals",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a tenant is near its limit of ephemerals",
            "Delete ephemerals, or raise the limit with zabra limit set."),
    CAPACITY_TENANT_WATCHES(
            "capacity-tenant-watches",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a tenant is near its limit of watches",
            "Remove watches, or raise the limit with zabra limit set."),
    CAPACITY_WATCH_MEMORY(
            "capacity-watch-memory",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the memory for watches is nearly full",
            "Restart the client with the most watches if it leaks them. Otherwise give the server"
                    + " more heap with ZK_SERVER_HEAP."),
    CAPACITY_TREE_MEMORY(
            "capacity-tree-memory",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the memory for the tree is nearly full",
            "Give the server more heap with ZK_SERVER_HEAP, or raise memory.budgetBytes if it is"
                    + " set. Or delete znodes."),
    CAPACITY_DISK(
            "capacity-disk",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a data disk is [too small](sizing.md#heap-disk-and-cores) for the snapshots and logs"
                    + " that the server must keep",
            "Enlarge the disk, or move other files away. If you have set autopurge.purgeInterval=0,"
                    + " run zabra purge."),
    CAPACITY_CERTIFICATE(
            "capacity-certificate",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a certificate ends soon. An expired certificate is critical, and its server gets no"
                    + " yes",
            "Renew it. The server loads the new files without a restart."),
    CAPACITY_CLIENT_CERTIFICATE(
            "capacity-client-certificate",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the certificate of a connected client [ends soon](security.md#renewal), or has ended",
            "Renew it, and let the client connect with the new certificate. Otherwise the next"
                    + " failover ends its session."),
    CAPACITY_CLIENT_REFUSED(
            "capacity-client-refused",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a connected client may be unable to connect again as it did",
            "Its authority, its user, its password or its way of connecting is out of date. Update"
                    + " the client, or shut it out with zabra session disconnect."),
    SAVED_COPY(
            "saved-copy",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a [saved copy](recovery.md#saved-copies) may hold dropped writes",
            "Compare the copy with the tree, and delete it if you need none of these writes."),
    SYNC_OFF(
            "sync-off",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the transaction log is not synced",
            "Remove forceSync=no."),
    BACKUP_NONE(
            "backup-none",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "no server knows of a [backup](status.md#backups)",
            "Run zabra backup zoo.cfg --to STORE beside two servers: docs/backup.md"),
    BACKUP_OLD(
            "backup-old",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the newest backup is too old",
            "The continuous backup has stopped, or fails. Read its output."),
    BACKUP_UNRESTORABLE(
            "backup-unrestorable",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a restore would refuse the store, or ask which history you want",
            "The output of that backup says why, and what to do."),
    ENSEMBLE_FRAGILE(
            "ensemble-fragile",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.OUTAGE,
            "the loss of one server stops the ensemble, even when all members run. `zabra check`"
                    + " also uses this id for `ensemble-at-risk`",
            "Add voters. Three survive the loss of one."),
    ENSEMBLE_ZONE(
            "ensemble-zone",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the loss of one `member.zone` stops the ensemble",
            "Run the voters in three zones, with less than half of them in each."),
    ENSEMBLE_MEMBERS_DIFFER(
            "ensemble-members-differ",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.WAIT,
            "the members have different `server.N` lines",
            "Give all servers the same lines first. With member.admit=listed, reload the servers"
                    + " that lack a new line before you restart any."),
    ENSEMBLE_VERSIONS(
            "ensemble-versions",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the members run different versions",
            "Finish that update."),
    ENSEMBLE_SETTINGS(
            "ensemble-settings",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the members differ in a setting that must be equal",
            "Give all servers the same value, and run zabra reload zoo.cfg --all. Restart the"
                    + " servers if the key waits for that."),
    ENSEMBLE_MEMORY(
            "ensemble-memory",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "the members' memory budgets differ by more than 10 %",
            "Give all servers the same heap, or the same memory.budgetBytes."),
    TREE_OPEN(
            "tree-open",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "any client may change `/`, or `skipACL` is set. The status does not read the ACLs"
                    + " below `/`",
            "Lock it with zabra access (docs/access.md), or require a login."),
    ACCESS_IGNORED(
            "access-ignored",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server may ignore the access rules",
            "Update or stop that server: docs/access.md#older-servers"),
    SETTING_IGNORED(
            "setting-ignored",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server [ignores a setting](configuration.md#accepted-without-effect), so more"
                    + " clients may get in, or less may be recorded",
            "Correct the setting, or get that protection another way, then remove the setting."
                    + " Then run zabra reload zoo.cfg. A JVM flag needs a restart."),
    PURGE_OFF(
            "purge-off",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "nothing deletes old snapshots and logs",
            "Set autopurge.purgeInterval=1."),
    TLS_OFF(
            "tls-off",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "clients or servers can connect without TLS",
            "Switch on TLS: docs/security.md"),
    ADMINISTRATOR_NONE(
            "administrator-none",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "only the servers' own user is an administrator",
            "Set load.administrators: docs/rights.md#administrators"),
    DISK_UNGUARDED(
            "disk-unguarded",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a server of release 0.9.0 would vote with an empty or wrong disk",
            "Update that server."),
    JOIN_OPEN(
            "join-open",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "an unauthorized server can join",
            "Set member.admit=listed, or require TLS or logins between servers: docs/security.md"),
    RECONFIG_OFF(
            "reconfig-off",
            Scope.STATUS,
            Severity.WARNING,
            StopRule.NONE,
            "a change of the members needs restarts",
            "Set reconfigEnabled=true."),
    ENSEMBLE_MEMBERS_UNKNOWN(
            "ensemble-members-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "no server tells the members to this user",
            "Give a zoo.cfg, allow the word conf, or give a login."),
    ENSEMBLE_QUORUM_UNKNOWN(
            "ensemble-quorum-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "too few members have answered to show a quorum, and nothing shows its loss",
            "Stop no server. Ask again, best on the machine of a server."),
    ENSEMBLE_FAILOVER_UNKNOWN(
            "ensemble-failover-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the members have not finished their test connections",
            "Ask again in 15 seconds."),
    SERVER_LATE(
            "server-late",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a member has not answered in time, and nothing shows that it is down",
            "Ask again. If this lasts, look at the load of its machine, and at the connections"
                    + " between the servers."),
    SERVER_UNASKED(
            "server-unasked",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the client address of a member is unknown",
            "Add its client port to its server line, or give all addresses to zabra status."),
    SERVER_DETAILS_UNKNOWN(
            "server-details-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a member has not shown its findings. If it runs ZooKeeper, a"
                    + " stop [does not wait for them](status.md#may-a-server-stop)",
            "Run the command with zoo.cfg as the server's user, or ask as an administrator: the"
                + " super user, or a user in load.administrators. If the servers require a login,"
                + " also log in: docs/rights.md"),
    RESTART_UNKNOWN(
            "restart-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.DOUBTS,
            "a server cannot judge its next start, or [nothing proves a"
                    + " change](status.md#changed-files)",
            "Ask again. If this lasts, look at its disks and at DNS."),
    BACKUP_STORE_UNKNOWN(
            "backup-store-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.NONE,
            "a continuous backup has not checked its store lately",
            "Ask again in a minute. If this lasts, read the output of the backup, and compare its"
                    + " release with the server's."),
    ENSEMBLE_ZONE_UNKNOWN(
            "ensemble-zone-unknown",
            Scope.STATUS,
            Severity.UNKNOWN,
            StopRule.NONE,
            "a voter names no zone",
            "Set member.zone on every Zabra server."),
    ENSEMBLE_TOLERANCE(
            "ensemble-tolerance",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "how many more servers may fail",
            ""),
    ENSEMBLE_ALIKE(
            "ensemble-alike",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "all members have the same version and settings",
            ""),
    BACKUP_GOOD(
            "backup-good",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "the backup is recent. For `zabra check`: the file is complete",
            ""),
    BACKUP_RESTORABLE(
            "backup-restorable",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "the store of the backup is ready for a restore",
            ""),
    UNDO_REACH(
            "undo-reach",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "the logs and the backups have each write of [this"
                    + " time](undo.md#how-far-back-an-undo-reaches)",
            ""),
    RESTART(
            "restart",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "each server would restart as it runs now",
            ""),
    CAPACITY("capacity", Scope.STATUS, Severity.OK, StopRule.NONE, "no limit is near", ""),
    ACCESS_RULES(
            "access-rules",
            Scope.STATUS,
            Severity.OK,
            StopRule.NONE,
            "which access rules are in force",
            ""),
    CONFIG_GOOD(
            "config-good",
            Scope.CHECK,
            Severity.OK,
            StopRule.NONE,
            "the configuration can be read",
            ""),
    CONFIG_REFUSED(
            "config-refused",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the configuration has a mistake",
            "Correct it: Zabra does not start with it."),
    CONFIG_STRICT(
            "config-strict",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "unknown keys prevent the start only because of `config.strict`",
            "Correct the keys, or set config.strict=false."),
    CONFIG_UNREAD(
            "config-unread",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "mistakes in the configuration hide the rest",
            "Check again when it is corrected."),
    CONFIG_NOTE(
            "config-note",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the start would warn about a line",
            ""),
    CONFIG_DEFAULT(
            "config-default",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "a default differs from that of ZooKeeper 3.10",
            "Set the key if you want the behaviour of ZooKeeper 3.10."),
    CONFIG_ENVIRONMENT(
            "config-environment",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "an environment file lies beside `zoo.cfg`",
            "Start the server with Zabra's zkServer.sh, or as a service."),
    MONITOR_LOG_FILE(
            "monitor-log-file",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "Zabra ignores a file of Log4j, or would not write ZooKeeper's log file",
            "Set ZOO_LOG_DIR and ZOO_LOG_FILE, or write a logback.xml."),
    MONITOR_OUTPUT(
            "monitor-output",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "standard output would get only warnings and errors",
            "If you collect the log from there, set ZABRA_CONSOLE_LEVEL=INFO in zookeeper-env.sh."),
    MONITOR_LOG_DIRECTORY(
            "monitor-log-directory",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the logs would be in another directory",
            "If you collect the logs, set ZOO_LOG_DIR to their directory in zookeeper-env.sh."),
    MONITOR_LOGGERS(
            "monitor-loggers",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "`logback.xml` configures ZooKeeper's loggers",
            "Give the logger zabra the same level and appenders."),
    MONITOR_ADMIN_SERVER(
            "monitor-admin-server",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the admin server would no longer answer other machines",
            "If a monitor or a probe asks it from outside, set admin.serverAddress=0.0.0.0."),
    MONITOR_FLAGS(
            "monitor-flags",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the running ZooKeeper has an agent, a JMX port or a file of the JVM that Zabra would"
                    + " lack",
            "Add the flags to SERVER_JVMFLAGS in java.env, unless your unit or script sets them for"
                    + " Zabra, too."),
    MONITOR_PROCESS(
            "monitor-process",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the process would have another name",
            "Let your monitors look for QuorumPeerMain."),
    MONITOR_DIFFERENCES(
            "monitor-differences",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "some metrics, log messages and files of ZooKeeper do not exist",
            "If you collect logs or have alerts, do what docs/divergence.md#what-monitors-notice"
                    + " says."),
    CONFIG_FLAG(
            "config-flag",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the running ZooKeeper has a flag that Zabra would lack",
            "Add the flag to SERVER_JVMFLAGS."),
    CONFIG_FLAGS_UNREAD(
            "config-flags-unread",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "Zabra cannot use the flags of the running ZooKeeper",
            "Compare them with SERVER_JVMFLAGS yourself."),
    CONFIG_HOST_NAMES(
            "config-host-names",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the servers check host names, and the certificate lacks this server's",
            "Issue a certificate with this name, or the other servers refuse this one."),
    CONFIG_WILDCARD_HOST(
            "config-wildcard-host",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the line of another server names no host",
            "Write the real host into this line, in zoo.cfg or in its dynamicConfigFile."),
    CONFIG_AUTH_PROVIDER(
            "config-auth-provider",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a flag of the running ZooKeeper names an authentication provider that Zabra lacks",
            "If this class restricts digest, ip, sasl or x509, unauthorized clients get in although"
                + " your clients work. Protect the znodes with ACLs, and move the clients of any"
                + " other scheme to these. Then remove the flag."),
    CONFIG_OBSERVER_MASTERS(
            "config-observer-masters",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the file has `observerMasterPort`",
            "A ZooKeeper observer with this key cannot join Zabra voters. Migrate all observers"
                + " first, and on the way back last. Zabra's observers follow the leader, so they"
                + " must reach its quorum port."),
    CONFIG_ORACLE(
            "config-oracle",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the file has `oraclePath`",
            "Two voters stop serving when one of them fails. Add a third voter, then remove the"
                    + " line."),
    CONFIG_TLS_SUPPLIER(
            "config-tls-supplier",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a flag of the running ZooKeeper names a class that supplies the certificates",
            "Zabra admits every certificate that its trust store allows. Make sure that the stores"
                + " have only the certificates that this class supplied, then remove the flag."),
    CONFIG_AUDIT_CLASS(
            "config-audit-class",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a class receives the audit log",
            "This class gets no records. Send the audit log to its destination with an appender in"
                    + " logback.xml, then remove the line."),
    CONFIG_KINIT(
            "config-kinit",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the file has `kinit`",
            "Make sure that the JAAS file names a keytab, or that another program renews the ticket"
                    + " cache. Then remove the line."),
    CONFIG_MISSPELT_PROTECTION(
            "config-misspelt-protection",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a security setting seems to be misspelt",
            "The server starts without this protection. Correct the setting, or remove it."),
    CONFIG_NO_MEMBERS(
            "config-no-members",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the file of a member has no server lines",
            ""),
    ENVIRONMENT_UNUSABLE(
            "environment-unusable",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "an environment file or a JVM flag prevents the start",
            ""),
    ENVIRONMENT_UNTRIED(
            "environment-untried",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the check has not tried a JVM flag, or a line of an environment file has no effect",
            ""),
    OPEN_FILES(
            "open-files",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the limit of open files is so low that a server takes fewer clients than ZooKeeper",
            "Raise the server's limit to 65536, with ulimit -n or systemd's LimitNOFILE."),
    LOG_UNUSABLE(
            "log-unusable",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the server could not write its own log",
            ""),
    CERTIFICATE_GOOD(
            "certificate-good",
            Scope.CHECK,
            Severity.OK,
            StopRule.NONE,
            "a certificate is valid",
            ""),
    CERTIFICATE_EXPIRES(
            "certificate-expires",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "a certificate ends within three weeks",
            "Renew it."),
    CERTIFICATE_EXPIRED(
            "certificate-expired",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a certificate has ended",
            "Renew it."),
    CERTIFICATE_EARLY(
            "certificate-early",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a certificate is not valid yet",
            "Check the clock."),
    CERTIFICATE_IGNORED(
            "certificate-ignored",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "a block of a PEM file is indented or damaged, and [does not"
                    + " count](tls.md#what-counts-in-a-pem-file)",
            "Correct the block if you need its certificate or key. Otherwise delete the block."),
    CERTIFICATE_REFUSED(
            "certificate-refused",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the other servers would refuse the certificate",
            "Without another certificate the other servers refuse this one."),
    CERTIFICATE_UNREADABLE(
            "certificate-unreadable",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a key store or a trust store cannot be used",
            ""),
    START_REFUSED(
            "start-refused",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the server would not start",
            ""),
    START_NOTE(
            "start-note", Scope.CHECK, Severity.WARNING, StopRule.NONE, "the start would warn", ""),
    LOGIN_IMPOSSIBLE(
            "login-impossible",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "SASL is required, and no client can log in",
            "Set -Djava.security.auth.login.config in SERVER_JVMFLAGS, and check the section Server"
                    + " of that file."),
    LOGIN_NO_USERS(
            "login-no-users",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "SASL is configured without users. Only a warning while a server runs",
            "Set -Djava.security.auth.login.config in SERVER_JVMFLAGS, and check the section Server"
                    + " of that file."),
    LOGIN_KDC(
            "login-kdc",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "no Kerberos KDC answers",
            "Check krb5.conf and the network."),
    LOGIN_QUORUM(
            "login-quorum",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the server's own login does not match its JAAS file",
            "Servers with the same JAAS file refuse this one. Correct the user or the password."),
    PORT_TWICE(
            "port-twice",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "two settings have the same port",
            "Choose another port."),
    PORT_ADDRESS(
            "port-address",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "an address does not belong to this machine",
            "Correct the address or myid, or run the check on the server's machine."),
    PORT_TAKEN(
            "port-taken",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "another process has a port, or the user may not open a port",
            "Stop the process that has the port before Zabra starts. That process may be a server"
                    + " with the same dataDir, so another port is not enough: a second server also"
                    + " needs its own dataDir and dataLogDir."),
    DATA_GOOD("data-good", Scope.CHECK, Severity.OK, StopRule.NONE, "Zabra opens the data", ""),
    DATA_NEW("data-new", Scope.CHECK, Severity.OK, StopRule.NONE, "there is no data yet", ""),
    DATA_IN_USE(
            "data-in-use",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "a server uses the directory",
            "Stop ZooKeeper before Zabra starts here."),
    DATA_OWNER_UNKNOWN(
            "data-owner-unknown",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the check cannot see all processes that may use the directory",
            "Make sure that no server uses the directory before Zabra starts here, because the"
                    + " start cannot see that server either."),
    DATA_MISSING(
            "data-missing",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a directory or a needed file is missing",
            "Correct dataDir, or mount its disk."),
    DATA_MISPLACED(
            "data-misplaced",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "files lie in the wrong directory, or belong to another server",
            ""),
    DATA_DAMAGED(
            "data-damaged",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a needed file is damaged",
            ""),
    DATA_UNREADABLE(
            "data-unreadable",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "this user cannot read the data",
            "Run this command as the user that is to run the server."),
    DATA_UNWRITABLE(
            "data-unwritable",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "this user cannot write a log file",
            "Give all files in the directory to the server's user."),
    DATA_SPACE(
            "data-space",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the disk has no room for a start, even without the old files that the server would"
                + " delete. Only a warning if it lacks room for the next snapshot and a whole log",
            "Make room: a server whose disk is full ends."),
    DATA_MEMORY(
            "data-memory",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the tree does not fit the memory budget. Only a warning if it nearly fills it",
            "Give the server more heap with ZK_SERVER_HEAP, or raise memory.budgetBytes if it is"
                    + " set. Or delete znodes."),
    DATA_TTL(
            "data-ttl",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the tree has TTL znodes, and the configuration does not allow them",
            "Have extendedTypesEnabled=true in zoo.cfg."),
    DATA_LARGE_ZNODE(
            "data-large-znode",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a znode is larger than `jute.maxbuffer`",
            "Have the jute.maxbuffer in zoo.cfg that the servers have had so far."),
    DATA_ACL_SCHEME(
            "data-acl-scheme",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "ACLs use a scheme that the server lacks",
            "Give these znodes other ACLs first."),
    DATA_SNAPSHOT_DAMAGED(
            "data-snapshot-damaged",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the start would pass over a damaged snapshot",
            ""),
    DATA_LOG_CUT(
            "data-log-cut",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the start would cut off the end of the log",
            ""),
    DATA_DIGEST(
            "data-digest",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "a digest in the files does not match the tree",
            ""),
    DATA_WITHOUT_LOG(
            "data-without-log",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the directory has no transaction log",
            "Where the server has a dataLogDir, name it with --log."),
    DATA_CLOCK(
            "data-clock",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "the last transaction is from the future",
            "Synchronize the clocks of all servers."),
    DATA_ROOT_ACL(
            "data-root-acl",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "a client with all permissions on `/` cannot use the admin server's `snapshot` or"
                    + " `restore`, because other ACLs give that client less",
            ""),
    DATA_LIMITS(
            "data-limits",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the tree has limits that any client of ZooKeeper can write",
            "If no administrator has set them, delete that znode before the migration, or use zabra"
                    + " limit remove after it."),
    DATA_ACCESS(
            "data-access",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the tree has access rules that any client of ZooKeeper can write",
            "If no administrator has set them, delete that znode before the migration, or run zabra"
                    + " access off after it."),
    ENSEMBLE_LIMITS(
            "ensemble-limits",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "a running ZooKeeper has such limits",
            "If no administrator has set them, delete that znode before the migration, or use zabra"
                    + " limit remove after it."),
    ENSEMBLE_ACCESS(
            "ensemble-access",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "a running ZooKeeper has such access rules",
            "If no administrator has set them, delete that znode before the migration, or run zabra"
                    + " access off after it."),
    ENSEMBLE_UNLISTED(
            "ensemble-unlisted",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "a required login will shut out a server that follows without a `server.N` line",
            "Make that server a member, or set member.admit=any on all servers."),
    SERVER_GOOD("server-good", Scope.CHECK, Severity.OK, StopRule.NONE, "a server serves", ""),
    SERVER_LOGIN(
            "server-login",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "the login has failed, so the check has not seen the clock and the znodes",
            "Give a valid login with --client-configuration or --auth-file."),
    SERVER_WORDS(
            "server-words",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "a server refuses four-letter words that the check needs",
            "You need not restart the server for this. Add the words to 4lw.commands.whitelist for"
                    + " its next start."),
    SERVER_CLOCK(
            "server-clock",
            Scope.CHECK,
            Severity.WARNING,
            StopRule.NONE,
            "a server's clock differs by more than five seconds",
            "Synchronize the clocks: times of znodes jump when the leader changes."),
    SERVER_VERSION(
            "server-version",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a server runs ZooKeeper 3.4",
            "Stop all servers and start Zabra on their directories, or update to ZooKeeper 3.5"
                    + " first."),
    ZOOKEEPER_FAULTS(
            "zookeeper-faults",
            Scope.MIGRATION,
            Severity.WARNING,
            StopRule.NONE,
            "a server runs a version of ZooKeeper with [a fault of its"
                    + " own](migration.md#versions-of-zookeeper)",
            ""),
    SERVER_ROLE(
            "server-role",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "a server does not tell its role",
            "Allow the word srvr."),
    SERVER_ZXID(
            "server-zxid",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the leader does not tell its last transaction",
            "Check again."),
    SERVER_IDENTITY(
            "server-identity",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "another server answers at the address of a member",
            "If the servers have different client ports, end each server.N line of zoo.cfg with"
                    + " ;PORT. Or name each server once: zabra check HOST:PORT,HOST:PORT,…"),
    ENSEMBLE_UNASKED(
            "ensemble-unasked",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the command has fewer addresses than the ensemble has members",
            "Name all of them: HOST:PORT,HOST:PORT,…"),
    ENSEMBLE_SYNCING(
            "ensemble-syncing",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "a server is still copying the leader's data",
            "Wait until zk_synced_followers of the leader's mntr counts it."),
    ENSEMBLE_NO_LEADER(
            "ensemble-no-leader",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "no server says that it leads",
            "Check again when the leader answers."),
    ENSEMBLE_NO_CLIENT(
            "ensemble-no-client",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the command's own TLS settings or login cannot be used",
            ""),
    ENSEMBLE_TLS(
            "ensemble-tls",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "another server uses another `sslQuorum`",
            "Give all servers the same sslQuorum. To change it, set portUnification=true first."),
    ENSEMBLE_ELECTION_PORT(
            "ensemble-election-port",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the election port of another server cannot be reached",
            "Check the server line and the firewall."),
    ENSEMBLE_PLAN(
            "ensemble-plan",
            Scope.CHECK,
            Severity.OK,
            StopRule.NONE,
            "the order in which to stop the servers",
            ""),
    MIGRATION_NEXT(
            "migration-next",
            Scope.CHECK,
            Severity.OK,
            StopRule.NONE,
            "which server to migrate next",
            ""),
    MIGRATION_DONE(
            "migration-done", Scope.CHECK, Severity.OK, StopRule.NONE, "all servers run Zabra", ""),
    BACKUP_DAMAGED(
            "backup-damaged",
            Scope.CHECK,
            Severity.BLOCKER,
            StopRule.BLOCKS,
            "the backup is damaged",
            ""),
    BACKUP_UNREAD(
            "backup-unread",
            Scope.CHECK,
            Severity.UNKNOWN,
            StopRule.UNKNOWN,
            "the backup cannot be unpacked",
            "Check the permissions, and the space in the temporary directory.");

    /** Who reports a finding. */
    public enum Scope {
        /**
         * The status and the console. The check repeats the problems, except for advice on the
         * setup.
         */
        STATUS,
        CHECK,
        /** The check. Its text leaves the finding out when the migration is over. */
        MIGRATION
    }

    private static final Map<String, FindingKind> BY_ID =
            Stream.of(values()).collect(Collectors.toMap(FindingKind::id, kind -> kind));

    private static final Set<FindingKind> OF_THE_SETUP =
            Set.of(
                    ADMINISTRATOR_NONE,
                    BACKUP_NONE,
                    BACKUP_OLD,
                    BACKUP_STORE_UNKNOWN,
                    BACKUP_UNRESTORABLE,
                    DISK_UNGUARDED,
                    ENSEMBLE_ZONE_UNKNOWN,
                    JOIN_OPEN,
                    PURGE_OFF,
                    RECONFIG_OFF,
                    TLS_OFF,
                    TREE_OPEN);

    private final String id;
    private final Scope scope;
    private final Severity severity;
    private final StopRule stop;
    private final String meaning;
    private final String advice;

    /**
     * @param severity the usual one. A single finding may be fine, milder or worse
     * @param meaning for the manual, in Markdown
     * @param advice empty if the text of each finding says what to do
     */
    FindingKind(
            String id,
            Scope scope,
            Severity severity,
            StopRule stop,
            String meaning,
            String advice) {
        this.id = id;
        this.scope = scope;
        this.severity = severity;
        this.stop = stop;
        this.meaning = meaning;
        this.advice = advice;
    }

    /** Empty for a mistyped id, and for an id of a later release. */
    public static Optional<FindingKind> of(String id) {
        return Optional.ofNullable(BY_ID.get(id));
    }

    /** Whether the finding advises another setup, and no restart makes it better or worse. */
    public static boolean isOfSetup(String id) {
        return of(id).filter(OF_THE_SETUP::contains).isPresent();
    }

    /** A problem, with the declared severity and advice. */
    public Finding found(String text) {
        return found(text, advice);
    }

    /** A problem, with advice that fits the case better than the declared advice. */
    public Finding found(String text, String remedy) {
        return new Finding(severity, id, "", List.of(), text, remedy);
    }

    /** Says that this point is in order. */
    public Finding fine(String text) {
        return found(text, "").as(Severity.OK);
    }

    public String id() {
        return id;
    }

    public Scope scope() {
        return scope;
    }

    public Severity severity() {
        return severity;
    }

    public StopRule stop() {
        return stop;
    }

    public String meaning() {
        return meaning;
    }

    public String advice() {
        return advice;
    }
}
