package zabra.server.telemetry.events;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import zabra.admin.reports.ServerFacts;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Census;
import zabra.consensus.zab.LostLearner;
import zabra.consensus.zab.Role;
import zabra.network.client.RareLine;
import zabra.peer.ensemble.LiveMembership;
import zabra.peer.ensemble.MemberView;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.Wait;
import zabra.peer.port.AuditTrail;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.stats.Distribution;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Printable;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.server.config.MonitorConfig;
import zabra.server.run.Loggers;
import zabra.server.telemetry.audit.AuditLog;
import zabra.server.telemetry.audit.SessionFile;
import zabra.tree.acl.EnsembleAuthProvider.Meant;

/** Logs and counts what the peer reports. */
public final class ServerEvents implements PeerEvents {
    private static final Logger LOG = Loggers.of(ServerEvents.class);

    /** One wrong znode makes every later digest wrong. */
    private static final long MISMATCH_PAUSE_MILLIS = 60_000;

    /** A sync that takes this long is reported before it ends. */
    private static final long STALLED_SYNC_MILLIS = 5_000;

    /** The first two bytes of any TLS handshake. No valid message length begins with them. */
    private static final int TLS_HANDSHAKE = 0x1603;

    private final LongAdder authFailed = new LongAdder();
    private final Map<Meant, LongAdder> meant =
            Map.of(
                    Meant.ANY, new LongAdder(),
                    Meant.THIS, new LongAdder(),
                    Meant.ANOTHER, new LongAdder());
    private final LongAdder digestMismatches = new LongAdder();
    private final LongAdder sessionsExpired = new LongAdder();
    private final LongAdder largeRequestsRefused = new LongAdder();
    private final RestoreLog restores = new RestoreLog();
    private final EnsembleStats ensemble;
    private final StallDetector standStill;

    private final RareLine clientAhead;
    private final RareLine authFailures;
    private final RareLine saslFailures;
    private final RareLine missingLogins;
    private final RareLine refusedCloses;
    private final RareLine largeRequests;
    private final RareLine longFrames;
    private final RareLine unknownOperations;
    private final RareLine undecodableRequests;
    private final LimitLog limits;
    private final WaitLog waits;
    private final RareLine stalledDisk;
    private final RareLine leases;
    private final RareLine connectionFailures;
    private final RareLine mismatches;

    private final AuditLog audit;
    private final Timeline timeline;
    private final SessionFile sessionFile;
    private final PauseMonitor pauses;
    private volatile LongSupplier syncMillis = () -> 0;
    private volatile Runnable changed = () -> {};

    /** A membership that came before the listener was set; otherwise null. Replica thread only. */
    private Membership missed;

    private Consumer<Membership> members = now -> missed = now;

    /** Null if this server is standalone. */
    private QuorumMonitor quorum;

    /** Null if this server is standalone. */
    private LiveMembership membership;

    /** Parents that run out of sequence numbers; replica thread only. */
    private final LogOnce sequencesNearEnd = new LogOnce(100);

    /** Starts the audit log and the pause monitor, if enabled. */
    public ServerEvents(Clock clock, MonitorConfig config, MemoryLimits memory) {
        sessionFile = new SessionFile(clock);
        audit = new AuditLog(config.audits(), memory.auditBytesMax(), clock);
        pauses = new PauseMonitor(config.pauses(), StallDetector::collectionMillis);
        pauses.start();
        timeline = new Timeline(clock);
        ensemble = new EnsembleStats(clock);
        standStill = new StallDetector(clock, StallDetector::collectionMillis);
        clientAhead = new RareLine(clock::monotonicMillis);
        authFailures = new RareLine(clock::monotonicMillis);
        saslFailures = new RareLine(clock::monotonicMillis);
        missingLogins = new RareLine(clock::monotonicMillis);
        refusedCloses = new RareLine(clock::monotonicMillis);
        largeRequests = new RareLine(clock::monotonicMillis);
        longFrames = new RareLine(clock::monotonicMillis);
        unknownOperations = new RareLine(clock::monotonicMillis);
        undecodableRequests = new RareLine(clock::monotonicMillis);
        limits = new LimitLog(clock);
        waits = new WaitLog(clock);
        stalledDisk = new RareLine(clock::monotonicMillis);
        leases = new RareLine(clock::monotonicMillis);
        connectionFailures = new RareLine(clock::monotonicMillis);
        mismatches = new RareLine(clock::monotonicMillis, MISMATCH_PAUSE_MILLIS);
    }

    /** Called last at shutdown. */
    public void close() {
        pauses.close();
        audit.close();
    }

    /** The JVM's pauses, in microseconds. */
    public Distribution pauses() {
        return pauses.pauses();
    }

    /** The log of who changed what. */
    public AuditLog audit() {
        return audit;
    }

    public RestoreLog restores() {
        return restores;
    }

    public Timeline timeline() {
        return timeline;
    }

    public SessionFile sessionFile() {
        return sessionFile;
    }

    @Override
    public void sessionWrites(long sessionId, String remoteAddress, List<Id> identities) {
        sessionFile.add(sessionId, remoteAddress, identities);
    }

    /** Enables ensemble events. Call it before the replica thread runs. */
    public void watch(QuorumMonitor watch, LiveMembership live) {
        quorum = watch;
        membership = live;
        ensemble.begin();
    }

    /** Who belongs to the ensemble of this member, as of now. */
    public LiveMembership membership() {
        return membership;
    }

    public long authFailedCount() {
        return authFailed.sum();
    }

    /** Counts a result of {@code ensemble} authentication. */
    public void meant(Meant which) {
        meant.get(which).increment();
    }

    /** How often that result occurred. */
    public long meantCount(Meant which) {
        return meant.get(which).sum();
    }

    public long digestMismatchCount() {
        return digestMismatches.sum();
    }

    public void countDigestMismatches(long more) {
        digestMismatches.add(more);
    }

    public long sessionsExpiredCount() {
        return sessionsExpired.sum();
    }

    public long largeRequestsRefusedCount() {
        return largeRequestsRefused.sum();
    }

    public EnsembleStats ensemble() {
        return ensemble;
    }

    /** Why this member of an ensemble serves no clients, or only those that read. */
    public String whyIdle() {
        return diskProblem().orElseGet(() -> (quorum.whyIdle() + " " + restores.reason()).strip());
    }

    /** Why no quorum confirms the leader of this member. */
    public String whyUnconfirmed() {
        return quorum.whyUnconfirmed();
    }

    /** Whether that member answers on its election connection with this member. */
    public boolean hears(long sid) {
        return quorum.hears(sid);
    }

    /** Empty while this server votes, and for a standalone server. */
    public Optional<ServerFacts.Abstains> abstains() {
        return quorum == null ? Optional.empty() : quorum.abstains();
    }

    @Override
    public void tick(Census census) {
        standStill.tick().ifPresent(LOG::warn);
        Optional<String> disk = diskProblem();
        if (disk.isPresent()) {
            stalledDisk.write(more ->
                    LOG.warn(
                            "This server cannot log writes: {}. Check the disk, or stop this"
                                    + " server{}",
                            disk.get(),
                            more));
        } else if (quorum != null) {
            quorum.tick(census).ifPresent(LOG::warn);
        }
    }

    /** Sets the listener for changes of this member's role. */
    public void whenChanged(Runnable listener) {
        changed = listener;
    }

    /**
     * Sets the listener for each new membership, also one that has come since the start. Replica
     * thread.
     */
    public void whenMembersChanged(Consumer<Membership> listener) {
        members = listener;
        if (missed != null) {
            listener.accept(missed);
        }
    }

    @Override
    public void memberChanged(MemberView view, String why) {
        changed.run();
        quorum.changed(view, why);
        ensemble.changed(view, why);
        timeline.changed(view, why);
        if (view.serving()) {
            restores.serving(view.epoch(), view.role() == Role.LEADING);
        }
    }

    @Override
    public void membershipChanged(Memberships now) {
        Membership before = membership.current();
        membership.change(now);
        if (now.current().version() == before.version()) {
            return;
        }
        members.accept(now.current());
        if (now.current().hasSameMembers(before)) {
            return;
        }
        LOG.info(
                "The members of the ensemble are now (version {}): {}",
                Long.toHexString(now.current().version()),
                now.current().lines().replace('\n', ' '));
        timeline.changed(now.current());
        long self = membership.self().sid();
        if (!now.current().members().containsKey(self) && before.members().containsKey(self)) {
            LOG.warn(
                    "This server was removed from the ensemble, or is not added yet. Its vote does"
                            + " not count. It answers clients while a leader admits it");
        }
    }

    @Override
    public void leaderRefused(long leader, String why) {
        restores.refused(leader, why);
        quorum.refused(leader, why);
    }

    @Override
    public void abstains(Optional<Abstention> why) {
        quorum.abstains(why);
    }

    @Override
    public void waitsFor(SortedSet<Long> voters) {
        quorum.waitsFor(voters);
    }

    @Override
    public void foreignData(long sid, boolean foreign) {
        quorum.foreignData(sid, foreign).ifPresent(LOG::error);
    }

    @Override
    public void copiesBestData(long from) {
        LOG.warn(
                "No quorum has data, so this server copies the data of server {}. If servers have"
                        + " lost their disks or logs, the last writes may be gone",
                from);
    }

    @Override
    public void serverExcluded(long sid) {
        restores.excluded(sid);
    }

    @Override
    public void clientsDisconnected(String why) {
        LOG.info("Disconnecting the clients that waited for a leader: {}", why);
    }

    @Override
    public void failoverTimeoutRaised(long millis) {
        LOG.info(
                "A leader was silent for a while, so this server now waits {} ms before it suspects"
                        + " one. Look for long pauses, a throttled CPU or a slow network",
                millis);
    }

    @Override
    public void leaseRanOut(long ageMillis, int sessionTimeoutMillis) {
        leases.write(more ->
                LOG.warn(
                        "The last confirmation from a quorum is {} ms old, so clients with a"
                            + " session timeout of {} ms get no answers. This server was paused, is"
                            + " cut off, or lags. See docs/failover.md{}",
                        ageMillis,
                        sessionTimeoutMillis,
                        more));
    }

    @Override
    public void diskTooSlow(String why) {
        ensemble.diskTooSlow();
        timeline.add("disk", "The leader steps down, because " + why);
        LOG.warn("Another server leads from now on, because {}. Check this disk", why);
    }

    @Override
    public void leaderStays(long preferred, MoveAnswer why) {
        String text = "member.leader prefers server " + preferred + ". " + MoveMessages.text(why);
        timeline.add("leader", text);
        LOG.warn(text);
    }

    @Override
    public void movingLeader(long successor, boolean chosen) {
        String text =
                "Handing over to server "
                        + successor
                        + (chosen
                                ? ", because an administrator has chosen it"
                                : ", because member.leader prefers it to this server");
        timeline.add("leader", text);
        LOG.info(text);
    }

    @Override
    public void voted(long sid, boolean hasData) {
        quorum.voted(sid, hasData);
    }

    @Override
    public void membershipRefused(String why) {
        LOG.warn("The members of the ensemble were not changed: {}", Printable.line(why));
    }

    @Override
    public void learnerLost(LostLearner lost, String remoteAddress) {
        String line = quorum.lost(lost, remoteAddress);
        timeline.add("learner", "The leader has lost server " + lost.sid() + ": " + lost.why());
        if (lost.expected()) {
            LOG.info(line);
        } else {
            ensemble.lostLearner();
            LOG.warn(line);
        }
    }

    @Override
    public void proposed(int bytes) {
        ensemble.proposed(bytes);
    }

    @Override
    public void clientAhead(String remoteAddress, long clientZxid, long serverZxid) {
        clientAhead.write(more ->
                LOG.warn(
                        "Refusing client {}: it has seen zxid {}, this server is at {}. It must try"
                                + " another server, or be restarted if this data was restored from"
                                + " a backup{}",
                        remoteAddress,
                        Zxid.toString(clientZxid),
                        Zxid.toString(serverZxid),
                        more));
    }

    @Override
    public void authFailed(String scheme, String remoteHost) {
        authFailed.increment();
        authFailures.write(more ->
                LOG.warn(
                        "Authentication failed for scheme {} from {}{}",
                        Printable.line(String.valueOf(scheme)),
                        remoteHost,
                        more));
    }

    @Override
    public void saslFailed(String remoteAddress, String why) {
        authFailed.increment();
        saslFailures.write(more ->
                LOG.warn(
                        "The SASL login of {} failed: {}{}",
                        remoteAddress,
                        Printable.line(String.valueOf(why)),
                        more));
    }

    @Override
    public void loginMissing(String remoteAddress, Set<String> requiredSchemes) {
        missingLogins.write(more ->
                LOG.warn(
                        "Refusing client {}: it has not authenticated, and this server requires the"
                                + " scheme {}; give the client credentials{}",
                        remoteAddress,
                        String.join(" or ", requiredSchemes),
                        more));
    }

    @Override
    public void closeRefused(long sessionId, String remoteAddress, String ephemeral) {
        refusedCloses.write(more ->
                LOG.warn(
                        "Client {} may not close session 0x{}: the client may neither delete the"
                                + " ephemeral {}, nor both create and write it. The session stays"
                                + " until it expires. If the client owns the session, give it"
                                + " these rights, and let it log in again after each reconnect{}",
                        remoteAddress,
                        Long.toHexString(sessionId),
                        ephemeral,
                        more));
    }

    @Override
    public void largeRequestRefused(int bytes) {
        largeRequestsRefused.increment();
        largeRequests.write(more ->
                LOG.warn(
                        "Refusing a request of {} bytes: the large requests in progress already use"
                                + " largeRequestMaxBytes{}",
                        bytes,
                        more));
    }

    @Override
    public void unknownOperation(String remoteAddress, int code) {
        unknownOperations.write(more ->
                LOG.warn(
                        "Closing the connection of {}: this server does not support the operation"
                                + " with the code {}{}",
                        remoteAddress,
                        code,
                        more));
    }

    @Override
    public void undecodable(String remoteAddress, OpCode op) {
        undecodableRequests.write(more ->
                LOG.warn(
                        "Refusing a request of {}: its operation {} cannot be decoded{}{}",
                        remoteAddress,
                        op,
                        op == OpCode.MULTI ? ", or is too large for one transaction" : "",
                        more));
    }

    @Override
    public void frameTooLong(String remoteAddress, int length, int max) {
        if (length >>> 16 == TLS_HANDSHAKE) {
            longFrames.write(more ->
                    LOG.warn(
                            "Closing the connection of {}: it uses TLS on a plain-text port;"
                                    + " connect it to secureClientPort, or set"
                                    + " client.portUnification=true{}",
                            remoteAddress,
                            more));
            return;
        }
        longFrames.write(more ->
                LOG.warn(
                        "Len error. A message from {} with advertised length of {} is either"
                                + " malformed or larger than jute.maxbuffer={}; closing the"
                                + " connection{}",
                        remoteAddress,
                        length,
                        max,
                        more));
    }

    @Override
    public void limitReached(Limit limit, String remoteAddress) {
        limits.reached(limit, remoteAddress);
    }

    @Override
    public void storeFull(boolean full, long bytes, long bytesMax) {
        limits.storeFull(full, bytes, bytesMax);
    }

    @Override
    public void waited(Wait wait, long millis, long totalMillis) {
        waits.waited(wait, millis, totalMillis);
    }

    @Override
    public void snapshotGivenUp(String learner) {
        waits.snapshotGivenUp(learner);
    }

    public WaitLog waits() {
        return waits;
    }

    public LimitLog limits() {
        return limits;
    }

    /** Enables warnings about a stalled disk. */
    public void watchDisk(LongSupplier runningSyncMillis) {
        syncMillis = runningSyncMillis;
    }

    /** How long the running sync of the log has taken. */
    public long syncMillis() {
        return syncMillis.getAsLong();
    }

    private Optional<String> diskProblem() {
        long millis = syncMillis();
        return millis < STALLED_SYNC_MILLIS
                ? Optional.empty()
                : Optional.of(
                        "the disk of the transaction log has not finished a sync for "
                                + millis / 1000
                                + " s");
    }

    @Override
    public void connectionFailed(String remoteAddress, Throwable cause) {
        connectionFailures.write(more ->
                LOG.error(
                        "Closing the connection of client {} after an internal error{}",
                        remoteAddress,
                        more,
                        cause));
    }

    @Override
    public void sessionOpened(long sessionId, int timeoutMillis) {
        LOG.debug("Session 0x{} with timeout {}", Long.toHexString(sessionId), timeoutMillis);
    }

    @Override
    public void sessionRefused(long sessionId, String why) {
        LOG.info("Refusing session 0x{}: {}", Long.toHexString(sessionId), why);
    }

    @Override
    public void sessionExpired(long sessionId, int timeoutMillis) {
        sessionsExpired.increment();
        LOG.info(
                "Expiring session 0x{}, timeout of {}ms exceeded",
                Long.toHexString(sessionId),
                timeoutMillis);
    }

    @Override
    public void digestMismatch(long zxid, long expected, long actual) {
        digestMismatches.increment();
        mismatches.write(_ ->
                LOG.error(
                        "Digest mismatch at {}: the transaction says {}, the tree has {}; {} so"
                            + " far. The state may be damaged: compare it with the other servers or"
                            + " a backup.",
                        Zxid.toString(zxid),
                        expected,
                        actual,
                        digestMismatches.sum()));
    }

    @Override
    public void sequenceNearEnd(String parent, int number) {
        if (sequencesNearEnd.isFirst(parent)) {
            LOG.warn(
                    "Sequential creates below {} have reached number {}. After {} they fail with"
                        + " NodeExists, for as long as {} exists: let clients use another parent"
                        + " before that",
                    parent,
                    number,
                    Integer.MAX_VALUE,
                    parent);
        }
    }

    @Override
    public AuditTrail auditTrail() {
        return audit;
    }
}
