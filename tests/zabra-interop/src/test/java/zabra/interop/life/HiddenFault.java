package zabra.interop.life;

import java.util.List;

/**
 * A change that no client notices until the next failover, restart or restore. The commands run in
 * Bash, on the machine of one server. {@link DrilledEnsemble} sets their variables.
 *
 * @param finding the id that the status must show, or {@link #HEALS}
 * @param words a pattern for a part of that finding; for a store, of the backup's output
 * @param cure what the advice tells an operator to do
 */
record HiddenFault(String name, String finding, String words, String plant, String cure) {
    static final String LINK = "ensemble-link";
    static final String FAILS = "restart-fails";
    static final String DIFFERS = "ensemble-members-differ";
    static final String UNKNOWN = "restart-unknown";
    static final String DISK = "server-disk-fails";
    static final String STORE = "backup-unrestorable";

    /** Zabra writes a new snapshot by itself, so a finding may be gone before anybody asks. */
    static final String HEALS = "heals";

    private static final String SNAPSHOT = "$(ls -t data/version-2/snapshot.* | head -1)";
    private static final String LOG = "$(ls -t log/version-2/log.* | head -1)";
    private static final String RESET = "reject with tcp reset";

    private static final String SECOND_HISTORY =
            """
            mkdir -p staging/store; cd staging
            printf '%s\\n' dataDir=$PWD/data clientPort=$SPARE admin.enableServer=false > zoo.cfg
            ../zabra server zoo.cfg > server.log 2>&1 &
            trap "kill $!; wait" EXIT
            until ../zabra create /staging --local zoo.cfg; do kill -0 $!; done
            ../zabra backup zoo.cfg --once --to store --key-file ../../backup.key
            cp -a store/server* ../../store
            """;

    static final List<HiddenFault> ALL =
            List.of(
                    firewall("election port drops", "election port", "tcp dport $ELECTION drop"),
                    firewall(
                            "election port rejects",
                            "election port",
                            "tcp dport $ELECTION " + RESET),
                    firewall("quorum port drops", "quorum port", "tcp dport $QUORUM drop"),
                    firewall("quorum port rejects", "quorum port", "tcp dport $QUORUM " + RESET),
                    firewall(
                            "one pair is blocked",
                            "election port",
                            "ip saddr 10.0.0.$PEER tcp dport $ELECTION drop"),
                    new HiddenFault(
                            "large packets are dropped",
                            LINK,
                            "MTU",
                            "nft \"table ip hidden { chain output { type filter hook output"
                                    + " priority 0; tcp sport $ELECTION meta length > 1400 drop; };"
                                    + " }\"",
                            "nft delete table ip hidden"),
                    edit("peer's name is gone", LINK, "host name", "hosts", "/zabra-$PEER/d"),
                    edit(
                            "peer's name points elsewhere",
                            LINK,
                            "host name",
                            "hosts",
                            "/zabra-$PEER/d; s/zabra-5/zabra-$PEER/"),
                    edit("own name is gone", FAILS, "zabra-", "hosts", "/zabra-$ID/d"),
                    replace("certificate of another authority", "quorum.pem", "foreign.pem"),
                    replace("certificate for another name", "quorum.pem", "../zabra-5/keys.pem"),
                    replace("certificate has expired", "quorum.pem", "expired.pem"),
                    replace(
                            "trust store of another authority",
                            "trust.pem",
                            "../foreign/trust.pem"),
                    damage("key store is cut off", "quorum.pem", "truncate -s 100"),
                    damage("key store is deleted", "keys.pem", "rm"),
                    damage("trust store is empty", "trust.pem", "truncate -s 0"),
                    edit("JAAS file has a typing error", FAILS, "jaas.conf", "jaas.conf", "s/};//"),
                    damage("JAAS file is deleted", "jaas.conf", "rm"),
                    edit("password has changed", FAILS, "logins", "jaas.conf", "s/two/three/"),
                    edit(
                            "own password is wrong",
                            FAILS,
                            "refuse",
                            "jaas.conf",
                            "/Learner/s/two/six/"),
                    setting("setting has a typing error", FAILS, "refused", "s/^tickTime=.*/&x/"),
                    setting("zoo.cfg is empty", FAILS, "refused", "d"),
                    damage("zoo.cfg is deleted", "zoo.cfg", "rm"),
                    setting("dataDir has changed", FAILS, "dataDir|myid", "s/^dataDir=.*/&2/"),
                    setting("dataLogDir is left out", FAILS, "dataLogDir", "/^dataLogDir/d"),
                    setting("quorum TLS is switched off", FAILS, "sslQuorum", "/^sslQuorum/d"),
                    setting("server line is missing", DIFFERS, "server lines", "/^server.$PEER/d"),
                    setting(
                            "new port is taken",
                            FAILS,
                            "port",
                            "1i console.port=$ELECTION\\nconsole.address=zabra-$ID"),
                    edit("java.env has changed", UNKNOWN, "java.env", "java.env", "s/128m/1m/"),
                    new HiddenFault(
                            "directory is renamed",
                            FAILS,
                            "directory",
                            "mv log/version-2 log/old",
                            "mv -T log/old log/version-2"),
                    new HiddenFault(
                            "directory is replaced by a copy",
                            FAILS,
                            "directory",
                            "cd log; cp -a version-2 copy; mv version-2 old; mv copy version-2",
                            "cd log; mv version-2 copy; mv -T old version-2; rm -r copy"),
                    edit("myid has changed", FAILS, "myid", "data/myid", "s/.*/$PEER/"),
                    damage("myid is deleted", "data/myid", "rm"),
                    edit(
                            "cluster file has changed",
                            FAILS,
                            "staging",
                            "data/cluster",
                            "s/prod/staging/"),
                    damage("epoch file is empty", "data/version-2/currentEpoch", "truncate -s 0"),
                    edit(
                            "epoch file is too old",
                            FAILS,
                            "[Ee]poch",
                            "data/version-2/acceptedEpoch",
                            "s/.*/0/"),
                    new HiddenFault(
                            "snapshot lies among the logs",
                            FAILS,
                            "snapshot",
                            "cp " + SNAPSHOT + " log/version-2",
                            "rm log/version-2/snapshot.*"),
                    new HiddenFault(
                            "directory is read-only",
                            DISK,
                            "permissions",
                            "chattr +i log/version-2",
                            "chattr -i log/version-2"),
                    new HiddenFault(
                            "volume has no inodes",
                            DISK,
                            "inodes",
                            "mount -o remount,nr_inodes=$(($(stat -f -c %c-%d log))) log",
                            "mount -o remount,nr_inodes=10000 log"),
                    new HiddenFault(
                            "store has a second history",
                            STORE,
                            "Move the directories",
                            SECOND_HISTORY,
                            "for d in staging/store/server*; do rm -r ../store/${d##*/}; done; rm"
                                    + " -r staging"),
                    change("backup's key file is lost", STORE, "backup.key", "../backup.key", "rm"),
                    healed("store has lost its snapshots", "rm ../store/*/*snapshot*"),
                    healed("snapshots are deleted", "rm data/version-2/snapshot.*"),
                    snapshot("snapshot is cut off", "truncate -s 50 "),
                    snapshot(
                            "snapshot is overwritten",
                            "echo damage | dd bs=1 seek=40 conv=notrunc of="),
                    healed("log is deleted", "rm " + LOG),
                    // The cure deletes the older files, as a later purge would.
                    new HiddenFault(
                            "log is emptied",
                            HEALS,
                            "",
                            "ls log/*/log.* data/*/snapshot.* > hit; truncate -s 0 " + LOG,
                            "rm -f $(<hit)"));

    static HiddenFault named(String name) {
        return ALL.stream().filter(kind -> kind.name.equals(name)).findFirst().orElseThrow();
    }

    /** The rule leaves old connections alone. */
    private static HiddenFault firewall(String name, String words, String rule) {
        String chain = "type filter hook input priority 0; tcp flags & (syn|ack) == syn " + rule;
        return new HiddenFault(
                name,
                LINK,
                words,
                "nft \"table ip hidden { chain input { " + chain + "; }; }\"",
                "nft delete table ip hidden");
    }

    private static HiddenFault change(
            String name, String finding, String words, String file, String command) {
        return new HiddenFault(
                name,
                finding,
                words,
                "cp -p " + file + " original; " + command + " " + file,
                "mv original " + file);
    }

    private static HiddenFault edit(
            String name, String finding, String words, String file, String script) {
        return change(name, finding, words, file, "sed -i \"" + script + "\"");
    }

    private static HiddenFault setting(String name, String finding, String words, String script) {
        return edit(name, finding, words, "zoo.cfg", script);
    }

    private static HiddenFault damage(String name, String file, String command) {
        return change(name, FAILS, file.replaceAll(".*/", ""), file, command);
    }

    /** A running server keeps its old certificates, but a start would take the new ones. */
    private static HiddenFault replace(String name, String file, String other) {
        return change(name, FAILS, "certificate", file, "cp " + other);
    }

    private static HiddenFault healed(String name, String command) {
        return new HiddenFault(name, HEALS, "", command, "");
    }

    /** The operator deletes the damaged file once the server has written a new one. */
    private static HiddenFault snapshot(String name, String command) {
        return new HiddenFault(
                name,
                HEALS,
                "",
                "echo " + SNAPSHOT + " > hit; " + command + "$(<hit)",
                "rm -f $(<hit)");
    }

    boolean needsRoot() {
        return finding.equals(DISK) || plant.startsWith("nft");
    }

    boolean needsProtection() {
        return plant.matches(".*(\\.pem|jaas|ssl).*");
    }

    boolean heals() {
        return finding.equals(HEALS);
    }

    boolean isInStore() {
        return finding.equals(STORE);
    }

    /** Only such a fault raises the metric. */
    boolean predictsAFailure() {
        return List.of(LINK, FAILS, DISK, STORE).contains(finding);
    }

    boolean blocksAStop() {
        return List.of(LINK, FAILS, DISK, DIFFERS).contains(finding);
    }
}
