package zabra.admin.reports;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonRecords;

/**
 * What one server tells {@code zabra status} and the consoles about itself. It names no znode, no
 * client and no secret. The components are fields of JSON that other releases read, so their names
 * must stay. Ages are durations, so that the clocks need not agree.
 *
 * @param build as in {@code srvr}
 * @param zone empty if the server names none
 * @param members the server lines; empty for a standalone server
 * @param settings those that must be equal on all members
 * @param findings what the server has found by itself
 * @param complete whether the backup and the findings could be read
 * @param accepted the ids in {@code status.accept}
 */
public record ServerFacts(
        long sid,
        String build,
        String zone,
        State state,
        String members,
        List<Setting> settings,
        @JsonRecords.Inline Evidence evidence,
        List<OwnFinding> findings,
        boolean complete,
        List<String> accepted) {

    /** Older evidence supports no prediction. */
    public static final long EVIDENCE_MILLIS_MAX = 60_000;

    /** A server stops right after a verdict, so a verdict needs newer evidence. */
    public static final long STOP_EVIDENCE_MILLIS_MAX = 15_000;

    /**
     * The evidence about the next failure. ZooKeeper gives none.
     *
     * @param backup the last backup of this server's files
     * @param store what that backup has last said about its store
     * @param links only a leader has them
     * @param followers the servers that a leader has just heard
     * @param logWaitMillis how long the log has been waiting for its disk
     * @param ownLine the value of its own server line; empty for a standalone server
     * @param provesChanges true for each Zabra. Release 0.9.0 reads this field
     * @param abstains empty while the server votes, and up to release 0.10.0
     * @param log the parts of its log that an undo can read, the newest first
     */
    public record Evidence(
            Optional<Backup> backup,
            Optional<Store> store,
            List<Link> links,
            Optional<List<Long>> followers,
            Optional<Long> logWaitMillis,
            String ownLine,
            Optional<Connections> connections,
            Optional<Boolean> provesChanges,
            Optional<Abstains> abstains,
            Optional<List<LogSpan>> log) {
        public static final Evidence NONE =
                new Evidence(
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
    }

    /**
     * A part of a server's log.
     *
     * @param after the zxid of the snapshot at its beginning
     * @param last its last transaction; empty for the log that the server writes
     */
    public record LogSpan(long after, long beginAgeMillis, Optional<Long> last) {
        /** A server tells only so many of its newest parts. */
        public static final int COUNT_MAX = 20;

        public boolean has(long zxid) {
            return after < zxid && zxid <= last.orElse(Long.MAX_VALUE);
        }
    }

    /**
     * The open connections of clients, and their limits.
     *
     * @param max by {@code maxCnxns}, or by the limit of open files
     * @param addressMax by {@code maxClientCnxns}; {@link Integer#MAX_VALUE} without that limit
     * @param busiest the connections of the busiest address in each group of addresses. A short
     *     hash chooses the group, so that the facts name no client
     */
    public record Connections(int open, int max, int addressMax, List<Integer> busiest) {

        private static final int GROUP_BITS = 6;

        /** All releases must put an address into the same group. */
        public static Connections of(Map<InetAddress, Integer> byAddress, int max, int addressMax) {
            int[] busiest = new int[1 << GROUP_BITS];
            int open = 0;
            for (Map.Entry<InetAddress, Integer> each : byAddress.entrySet()) {
                int hash = Arrays.hashCode(each.getKey().getAddress()) * 0x9E3779B9;
                int group = hash >>> (Integer.SIZE - GROUP_BITS);
                busiest[group] = Math.max(busiest[group], each.getValue());
                open += each.getValue();
            }
            return new Connections(open, max, addressMax, Arrays.stream(busiest).boxed().toList());
        }

        public boolean hasAllGroups() {
            return busiest.size() == 1 << GROUP_BITS;
        }

        /** The share of the nearest limit that is used. */
        public double share() {
            return Math.max((double) open / max, (double) Collections.max(busiest) / addressMax);
        }
    }

    /**
     * Whether the store is ready for a restore.
     *
     * @param reachMillis the age of the oldest moment that the store has; empty if that is unknown
     */
    public record Store(boolean restorable, long ageMillis, Optional<Long> reachMillis) {
        public Store(boolean restorable, long ageMillis) {
            this(restorable, ageMillis, Optional.empty());
        }
    }

    /**
     * A new connection from one member to the election port or the quorum port of a voter.
     *
     * @param problem empty if that voter has answered
     */
    public record Link(long from, long to, boolean election, String problem, long ageMillis) {
        public boolean fails() {
            return !problem.isEmpty();
        }
    }

    /**
     * The ports that take clients in plain text and with TLS.
     *
     * @param waitingFiles whether the server has new certificate files that it does not use yet
     */
    public record Ports(
            Optional<Integer> plain, Optional<Integer> tls, Optional<Boolean> waitingFiles) {

        public Optional<Integer> of(boolean usesTls) {
            return usesTls ? tls : plain;
        }
    }

    /**
     * @param role as in {@code srvr}, or {@code looking}
     * @param whyIdle why the server has no quorum; empty if it has one
     * @param writeAgeMillis empty if the server has applied no transaction since its start
     * @param memoryBytes its memory budget
     * @param ports empty for ZooKeeper
     * @param time its clock, in milliseconds since 1970; empty for ZooKeeper
     */
    public record State(
            String role,
            long zxid,
            int connections,
            long requests,
            String whyIdle,
            Optional<Long> writeAgeMillis,
            long uptimeMillis,
            long memoryBytes,
            Optional<Ports> ports,
            Optional<Long> time) {}

    /**
     * Why a server does not vote.
     *
     * @param reason completes "It does not vote, because"
     * @param waitsFor the voters that must come first; empty while it joins a leader
     * @param canGiveUp false if only a restore or a rescue could do without these voters
     */
    public record Abstains(String reason, List<Long> waitsFor, boolean canGiveUp) {}

    public record Setting(String key, String value) {}

    /** The backup has everything that is older than {@code ageMillis}. */
    public record Backup(long ageMillis, boolean continuous) {
        /** A daily backup may be a little late. */
        public static final long SINGLE_MILLIS_MAX = TimeUnit.HOURS.toMillis(25);
    }

    /** A {@link Finding} as JSON. */
    public record OwnFinding(String severity, String id, String text, String remedy) {
        public static OwnFinding of(Finding found) {
            return new OwnFinding(
                    found.severity().word(), found.id(), found.text(), found.remedy());
        }

        public Finding finding() {
            return new Finding(Finding.Severity.of(severity), id, "", List.of(), text, remedy);
        }
    }

    /** Empty for a standalone server, and for lines that this release cannot read. */
    public Optional<Membership> membership() {
        try {
            return Optional.of(members).filter(text -> !text.isBlank()).map(Membership::parse);
        } catch (InvalidMembershipException e) {
            return Optional.empty();
        }
    }

    /** Whether the server proves its links and its restart. ZooKeeper does not. */
    public boolean predicts() {
        return evidence.logWaitMillis.isPresent();
    }

    /** Whether the server has not read its disk or its tree in time. */
    public boolean hasTimedOut() {
        return !complete && predicts();
    }

    public boolean hasFound(FindingKind kind) {
        return findings.stream().anyMatch(one -> one.id.equals(kind.id()));
    }

    /** Adds a finding that the caller has made about this server. */
    public ServerFacts with(Finding found) {
        List<OwnFinding> all =
                Stream.concat(findings.stream(), Stream.of(OwnFinding.of(found))).toList();
        return new ServerFacts(
                sid, build, zone, state, members, settings, evidence, all, complete, accepted);
    }
}
