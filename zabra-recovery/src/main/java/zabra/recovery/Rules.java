package zabra.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.recovery.Plan.Content;
import zabra.recovery.Refusal.NoWayBack;
import zabra.recovery.Request.EpochChoice;
import zabra.storage.EpochFiles.Epochs;
import zabra.storage.RestoreMark;
import zabra.storage.RestoreMark.Mode;

/**
 * All rules about epochs and histories in a recovery, as one function without side effects.
 * docs/internals/recovery-rules.md has them as a table.
 */
public final class Rules {
    private static final long EPOCH_STEP = 1000;

    /** The epochs of the servers of one ensemble differ by less, unless a restore lies between. */
    private static final long EPOCH_SPREAD = EPOCH_STEP / 2;

    private static final long EPOCH_MAX = 1L << 30;
    private static final Instant CLOCK_START = Instant.parse("2026-01-01T00:00:00Z");
    private static final HistoryEnd EMPTY = new HistoryEnd(0, 0);
    private static final HistoryEnd NO_DATA = new HistoryEnd(0, -1);

    private Rules() {}

    public static Decision decide(Facts server, Request request) {
        return switch (request) {
            case Request.Exact(long zxid) -> restored(server, new Content.Archive(), zxid);
            case Request.NewEpoch(SourceFacts source, EpochChoice choice) ->
                    newEpoch(server, source, choice);
            case Request.Back back -> back(server.data(), back);
            case Request.Rescue(SourceFacts source, long membersVersion) ->
                    rescue(source, membersVersion);
        };
    }

    /** Servers compare only zxids, so different trees must not get the same one. */
    static long newZxid(long epoch, long lastZxid, long digest) {
        long hash = (lastZxid * 31 + digest) * 0x9E3779B97F4A7C15L;
        return Zxid.of(epoch, 1 + (hash >>> 36));
    }

    /** The hash of the moment and the tree in a new zxid, for {@code --tree}. */
    public static String treeHash(long newZxid) {
        return Long.toHexString(Zxid.counter(newZxid));
    }

    /**
     * Leaves room for elections that the files do not show. Servers whose files differ by a few
     * epochs nearly always get the same result.
     */
    private static long epochAfter(long epoch) {
        return (epoch / EPOCH_STEP + 2) * EPOCH_STEP;
    }

    /**
     * Counts ten seconds as one epoch. So the result is above the epochs of an earlier plan, and of
     * the elections after that plan, even if no file shows them.
     */
    private static long epochAt(Instant now) {
        return Duration.between(CLOCK_START, now).toSeconds() / 10;
    }

    private static Optional<Refusal> check(SourceFacts source, long epoch) {
        if (source.zxid() == 0) {
            return Optional.of(new Refusal.EmptySource());
        }
        return epoch > EPOCH_MAX
                ? Optional.of(new Refusal.EpochTooHigh(EPOCH_MAX))
                : Optional.empty();
    }

    // ---- restore

    private static Decision newEpoch(Facts server, SourceFacts source, EpochChoice choice) {
        StoredData data = server.data();
        long newest = Math.max(source.newestEpoch(), data.acceptedEpoch());
        long epoch =
                switch (choice) {
                    case EpochChoice.Derived() -> epochAfter(source.newestEpoch());
                    case EpochChoice.Planned(Instant now) ->
                            Math.max(epochAt(now), epochAfter(newest));
                    case EpochChoice.Given(long given) -> given;
                    case EpochChoice.OfPlan(long planned, _) -> planned;
                };
        Optional<Refusal> invalid = check(source, epoch);
        if (invalid.isPresent()) {
            return invalid.get();
        }
        long zxid = newZxid(epoch, source.zxid(), source.digest());
        boolean repeated = data.isUnusedSnapshot() && data.lastZxid() == zxid;
        if (choice instanceof EpochChoice.OfPlan(_, String tree)) {
            // A server that was left out may have accepted the epoch of the restored ones, and
            // their backups may have written it to the source. So only joined epochs count.
            long joined = data.currentEpoch() > 0 ? data.currentEpoch() : source.newestEpoch();
            boolean undone =
                    data.mark().filter(mark -> mark.zxid() == zxid && mark.isUndone()).isPresent();
            long used =
                    Math.max(
                            Zxid.epoch(source.zxid()),
                            Math.max(joined, undone ? data.acceptedEpoch() : 0));
            if (data.currentEpoch() <= epoch && !treeHash(zxid).equals(tree)) {
                return new Refusal.OtherTree();
            } else if (epoch <= used && !repeated) {
                return new Refusal.PlanOutOfDate(used);
            }
        } else {
            long used = repeated ? source.newestEpoch() : newest;
            if (epoch <= used) {
                return new Refusal.EpochTooLow(epoch, used, epochAfter(used));
            }
        }
        return restored(server, new Content.Tree(zxid), zxid);
    }

    private static Plan restored(Facts server, Content content, long zxid) {
        Mode mode = content instanceof Content.Archive ? Mode.EXACT : Mode.NEW_EPOCH;
        Optional<RestoreMark> mark = Optional.of(new RestoreMark(zxid, wayBack(server), mode));
        StoredData data = server.data();
        // Files without epochs are those of a single server. An empty directory may be a member's.
        if (!data.isMember() && data.hasSnapshot()) {
            return new Plan(content, Optional.empty(), mark, Optional.empty());
        }
        long epoch = Zxid.epoch(zxid);
        HistoryEnd own = new HistoryEnd(epoch, zxid);
        long accepted = epoch;
        Optional<Exclusion> forgotten = Optional.empty();
        if (mode == Mode.EXACT) {
            // An archive keeps its epoch, so it would lose an election against a forgotten server.
            EpochRange replaced = EpochRange.replacedBy(zxid, data);
            accepted = replaced.accepted();
            forgotten = Optional.of(replaced.excludedAfter(own));
        }
        // The server keeps the promises that it has made to leaders.
        Epochs epochs = new Epochs(Math.max(accepted, data.acceptedEpoch()), epoch);
        // The restored tree would win an election against writes that no command has counted.
        Exclusion newerThanReplaced = new Exclusion(own, replacedEnd(data), epoch, forgotten);
        return new Plan(content, Optional.of(epochs), mark, Optional.of(newerThanReplaced));
    }

    /** The way back skips a restored tree that has never served, so a repeated command keeps it. */
    private static String wayBack(Facts server) {
        StoredData data = server.data();
        if (data.isUnusedRestore()) {
            String saved = data.mark().orElseThrow().saved();
            if (server.hasWayBack() || saved.equals(RestoreMark.NOTHING)) {
                return saved;
            }
        }
        return data.hasSnapshot() ? server.nextCopy() : RestoreMark.NOTHING;
    }

    /** The end of the last history that the server has served. */
    private static HistoryEnd replacedEnd(StoredData data) {
        return data.isUnusedRestore()
                ? data.exclusion().map(Exclusion::after).orElse(EMPTY)
                : data.end();
    }

    // ---- going back

    private static Decision back(StoredData data, Request.Back request) {
        if (data.mark().isEmpty() && request.zxid().isEmpty()) {
            return new Refusal.NotRestored();
        }
        long zxid = request.zxid().orElseGet(() -> data.mark().orElseThrow().zxid());
        Optional<RestoreMark> mark = data.mark().filter(each -> each.zxid() == zxid);
        if (mark.isEmpty()) {
            return leftOut(data, zxid, request);
        } else if (mark.get().isUndone()) {
            // An emptied server that was started early has copied the restored tree again.
            boolean wasEmptied =
                    data.exclusion().filter(each -> each.own().equals(NO_DATA)).isPresent();
            return wasEmptied && mayHaveRestoredTree(data, zxid)
                    ? withoutCopy(data, zxid, request, NoWayBack.Reason.LEFT_OUT)
                    : new Refusal.AlreadyBack(zxid);
        } else if (mark.get().saved().equals(RestoreMark.NOTHING)) {
            return withoutCopy(data, zxid, request, NoWayBack.Reason.HAD_NO_DATA);
        }
        return request.saved()
                .filter(StoredData::hasSnapshot)
                .map(saved -> backTo(saved, data, mark.get()))
                .orElseGet(() -> withoutCopy(data, zxid, request, NoWayBack.Reason.COPY_IS_GONE));
    }

    private static Decision leftOut(StoredData data, long zxid, Request.Back request) {
        if (mayHaveRestoredTree(data, zxid)) {
            return withoutCopy(data, zxid, request, NoWayBack.Reason.LEFT_OUT);
        }
        return data.mark()
                .filter(mark -> !mark.isUndone())
                .<Decision>map(mark -> new Refusal.OtherRestore(mark.zxid(), zxid))
                .orElseGet(Refusal.NotRestored::new);
    }

    private static boolean mayHaveRestoredTree(StoredData data, long zxid) {
        long since = data.currentEpoch() - Zxid.epoch(zxid);
        // The zxid does not show the mode, and servers skip epochs after an exact restore.
        boolean mayBeExact = data.mark().filter(mark -> mark.zxid() > zxid).isEmpty();
        long end =
                mayBeExact
                        ? EpochRange.replacedBy(zxid, StoredData.NONE).endOfNext()
                        : Zxid.epoch(zxid) + EPOCH_STEP;
        return data.isMember() && since > 0 && data.currentEpoch() < end && !data.isUnusedRestore();
    }

    private static Decision withoutCopy(
            StoredData data, long zxid, Request.Back request, NoWayBack.Reason reason) {
        if (!request.mayEmpty() || request.zxid().isEmpty() || !data.isMember()) {
            return new NoWayBack(zxid, reason, data.isMember());
        }
        return new Plan(
                new Content.Empty(),
                Optional.of(new Epochs(data.acceptedEpoch(), 0)),
                undone(data, zxid),
                Optional.of(new Exclusion(NO_DATA, EMPTY, 0)));
    }

    private static Optional<RestoreMark> undone(StoredData data, long zxid) {
        Mode mode =
                data.mark()
                        .filter(mark -> mark.zxid() == zxid)
                        .map(RestoreMark::mode)
                        .orElse(Mode.UNKNOWN);
        return Optional.of(new RestoreMark(zxid, RestoreMark.UNDONE, mode));
    }

    private static boolean isExact(RestoreMark mark, StoredData saved, StoredData data) {
        return switch (mark.mode()) {
            case EXACT -> true;
            case NEW_EPOCH -> false;
            // Only an archive brings a snapshot from before the restored zxid. A wrong guess for a
            // new epoch would exclude the old data, so that mode needs a gap which missed
            // elections do not explain.
            case UNKNOWN ->
                    data.oldestSnapshot().orElse(mark.zxid()) < mark.zxid()
                            || Zxid.epoch(mark.zxid()) < saved.currentEpoch() + EPOCH_SPREAD;
        };
    }

    /**
     * Each member gets its own log and its own current epoch back. So an election compares them as
     * it would have before the restore, whichever servers take part.
     */
    private static Decision backTo(StoredData saved, StoredData data, RestoreMark mark) {
        long zxid = mark.zxid();
        long restored = Zxid.epoch(zxid);
        boolean isExact = isExact(mark, saved, data);
        long lastOldEpoch = isExact ? Math.max(restored, saved.acceptedEpoch()) : restored;
        EpochRange replaced = EpochRange.replacedBy(zxid, saved);
        long tooOld = Math.max(lastOldEpoch + EPOCH_STEP, isExact ? replaced.endOfNext() : 0);
        if (data.currentEpoch() >= tooOld) {
            return new Refusal.RestoreTooOld(zxid, data.currentEpoch());
        }
        boolean hasJoined = data.currentEpoch() > lastOldEpoch;
        // A single server has epoch files if it was once restored into an empty directory.
        boolean hasServedAlone = !isExact && data.lastZxid() > zxid;
        if (!hasJoined && (hasServedAlone || !saved.isMember())) {
            // A single server has no election that would raise its zxids.
            Content content =
                    data.isUnusedRestore()
                            ? new Content.SavedFiles()
                            : new Content.SavedTree(
                                    epochAfter(Math.max(saved.currentEpoch(), restored)));
            return new Plan(content, Optional.empty(), undone(data, zxid), Optional.empty());
        }
        // An exact restore raises the accepted epoch itself, and that is no promise to a leader.
        boolean hasPromised =
                data.acceptedEpoch() > lastOldEpoch
                        && !(isExact && data.acceptedEpoch() == replaced.accepted());
        long promised = hasPromised ? data.acceptedEpoch() : lastOldEpoch;
        EpochRange epochs =
                isExact
                        ? EpochRange.ofExact(hasJoined ? data.currentEpoch() : promised, hasJoined)
                        : EpochRange.ofNewEpoch(restored);
        long accepted =
                hasPromised
                        ? Math.max(epochs.accepted(), data.acceptedEpoch())
                        : saved.acceptedEpoch();
        long oldEpoch = saved.currentEpoch();
        return new Plan(
                new Content.SavedFiles(),
                Optional.of(new Epochs(Math.max(accepted, saved.acceptedEpoch()), oldEpoch)),
                undone(data, zxid),
                saved.isUnusedRestore()
                        ? saved.exclusion()
                        : Optional.of(epochs.excludedBy(saved)));
    }

    /**
     * The epochs in which other servers may still have the tree that a command replaces.
     *
     * @param end the first epoch after them
     * @param accepted the next leader begins above this epoch, so no server excludes that leader
     */
    private record EpochRange(long first, long end, long accepted) {
        /** The zxid of the restore gives all servers the same epochs. */
        static EpochRange ofNewEpoch(long restored) {
            return new EpochRange(restored, restored + EPOCH_STEP + 1, restored + EPOCH_STEP);
        }

        /**
         * An exact restore has no epochs of its own, and the old data of other servers may be newer
         * than this server knows. So only an epoch that the server has joined since counts. The
         * servers may have joined different epochs, and the gap below {@code accepted} allows for
         * that.
         */
        static EpochRange ofExact(long epoch, boolean hasJoined) {
            long end = epoch + EPOCH_SPREAD;
            return new EpochRange(hasJoined ? epoch : end, end, epochAfter(end));
        }

        /**
         * The epochs of the servers that an exact restore may leave out. They are near the epoch of
         * the replaced data, or of the archive if that is newer. A much lower epoch is that of
         * servers whose disks were empty before the restore.
         */
        static EpochRange replacedBy(long archive, StoredData data) {
            long epoch = Math.max(Zxid.epoch(archive), replacedEnd(data).epoch());
            long end = epoch + EPOCH_SPREAD;
            return new EpochRange(epoch - EPOCH_SPREAD, end, epochAfter(end));
        }

        /**
         * The first epoch after those of the next leaders. Another server may have accepted the
         * next multiple of the step.
         */
        long endOfNext() {
            return accepted + 2 * EPOCH_STEP;
        }

        Exclusion excludedAfter(HistoryEnd own) {
            HistoryEnd before = new HistoryEnd(first - 1, Long.MAX_VALUE);
            return new Exclusion(own, own.isAfter(before) ? own : before, end);
        }

        Exclusion excludedBy(StoredData saved) {
            // The saved copy may have gone back from an earlier restore whose tree has served. Its
            // accepted epoch then keeps the next leader above that tree, too.
            Optional<Exclusion> earlier =
                    saved.exclusion()
                            .filter(each -> each.own().equals(saved.end()))
                            .filter(each -> saved.acceptedEpoch() + 1 >= each.beforeEpoch());
            return new Exclusion(
                    saved.end(), new HistoryEnd(first - 1, Long.MAX_VALUE), end, earlier);
        }
    }

    // ---- rescue

    /**
     * The old members cannot replace the data, because their epochs and their members are older.
     */
    private static Decision rescue(SourceFacts source, long membersVersion) {
        long epoch = epochAfter(Math.max(source.newestEpoch(), Zxid.epoch(membersVersion)));
        Optional<Refusal> invalid = check(source, epoch);
        if (invalid.isPresent()) {
            return invalid.get();
        }
        return new Plan(
                new Content.Tree(newZxid(epoch, source.zxid(), source.digest())),
                Optional.of(new Epochs(epoch, epoch)),
                Optional.empty(),
                Optional.empty());
    }
}
