package zabra.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static zabra.recovery.ModelEnsemble.ALL;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.protocol.Zxid;
import zabra.recovery.Request.EpochChoice;
import zabra.storage.RestoreMark;
import zabra.storage.RestoreMark.Mode;

/**
 * Tries {@link Rules#decide} on three servers: after every history of three epochs, every sequence
 * of up to three commands, each on every subset of the servers. Between two commands, any quorum
 * may serve.
 *
 * <p>The elections are a model, in which a server copies the tree of every leader that it does not
 * exclude.
 */
final class EveryRecoveryTest {
    private static final String EPOCHS_GROW = "each leader gets a higher epoch";
    private static final String RESTORED =
            "after a restore on all, every quorum serves the restored tree";
    private static final String UNCOUNTED =
            "a restored server overwrites only writes that a command has counted";
    private static final String LASTS = "a forgotten server does not undo a restore";
    private static final String SERVES = "after going back on all, every quorum serves as before";
    private static final String RETURNS = "after going back on all, the old writes are there";
    private static final String STAYS_BACK =
            "a forgotten server does not bring the restored tree back";

    private static final List<List<Integer>> QUORUMS =
            List.of(ALL, List.of(0, 1), List.of(0, 2), List.of(1, 2));
    private static final List<List<Integer>> SUBSETS =
            List.of(
                    ALL,
                    List.of(0, 1),
                    List.of(0, 2),
                    List.of(1, 2),
                    List.of(0),
                    List.of(1),
                    List.of(2));

    /** Some servers accept this epoch after the first one. */
    private record Jump(long accepted, List<Integer> servers) {}

    private static final Jump NO_JUMP = new Jump(1, ALL);

    /** The epochs lie on both sides of a multiple of 1,000; one server may be far behind. */
    private static final List<Jump> JUMPS =
            List.of(NO_JUMP, new Jump(999, ALL), new Jump(700, List.of(0, 1)));

    /** The mode that going back gets to see, from the mark and the saved copy. */
    private BiFunction<RestoreMark, StoredData, Mode> shownMode = (mark, _) -> mark.mode();

    private final Set<String> checked = new LinkedHashSet<>();
    private final List<Supplier<String>> steps = new ArrayList<>();

    /** The servers from which the first and the last archive were made. */
    private List<ModelServer> archives = List.of();

    /**
     * The last restore.
     *
     * @param before the ensemble before it, if it ran on all servers and began a new way back
     * @param backAtOnce whether no server has served between the first and the last going back
     */
    private record Restore(
            long zxid, boolean isExact, Optional<ModelEnsemble> before, boolean backAtOnce) {}

    @Test
    void allRulesHoldForTwoCommands() {
        search(JUMPS, 2);
        assertThat(checked)
                .containsExactlyInAnyOrder(
                        EPOCHS_GROW, RESTORED, LASTS, UNCOUNTED, SERVES, RETURNS, STAYS_BACK);
    }

    @Test
    @Tag("slow")
    void allRulesHoldForThreeCommands() {
        search(List.of(NO_JUMP), 3);
    }

    @Test
    @Tag("soak")
    void allRulesHoldForThreeCommandsAfterEveryJump() {
        search(JUMPS, 3);
    }

    @Test
    void allRulesHoldAfterTheRestoresOfAReleaseThatStoredNoMode() {
        shownMode = (_, _) -> Mode.UNKNOWN;
        search(JUMPS, 2);
    }

    @Test
    void findsThatAnInferredModeShutsAServerOut() {
        shownMode =
                (mark, saved) ->
                        Zxid.epoch(mark.zxid()) > saved.currentEpoch()
                                ? Mode.NEW_EPOCH
                                : Mode.EXACT;
        assertThatThrownBy(() -> search(JUMPS, 2)).hasMessageStartingWith(SERVES);
    }

    private void search(List<Jump> jumps, int commands) {
        ModelEnsemble first = ModelEnsemble.NEW.run(ALL).orElseThrow();
        for (Jump jump : jumps) {
            ModelEnsemble promised = first;
            for (int index : jump.servers()) {
                promised = promised.with(index, first.get(index).withAccepted(jump.accepted()));
            }
            // The other quorums only rename the servers.
            for (int second = 0; second < 2; second++) {
                for (List<Integer> third : QUORUMS.subList(0, second + 2)) {
                    ModelEnsemble start =
                            promised.run(QUORUMS.get(second))
                                    .orElseThrow()
                                    .run(third)
                                    .orElseThrow();
                    archives = List.of(first.get(0), start.get(0));
                    step(start::toString, () -> commands(start, Optional.empty(), commands));
                }
            }
        }
    }

    private void commands(ModelEnsemble now, Optional<Restore> last, int left) {
        for (List<Integer> some : SUBSETS) {
            for (ModelServer archive : archives) {
                restore(now, new Request.Exact(archive.data().lastZxid()), archive, some, left);
            }
            restore(now, plan(now.get(some.getFirst()), left), archives.getFirst(), some, left);
            last.ifPresent(restore -> goBack(now, restore, some, left));
        }
    }

    /** The command that a plan on this server prints. An hour passes between two commands. */
    private Request plan(ModelServer server, int left) {
        SourceFacts source = new SourceFacts(archives.getFirst().data().lastZxid(), 77, 1);
        Instant now = Instant.parse("2026-06-01T00:00:00Z").minusSeconds(36_000L * left);
        Plan plan =
                (Plan)
                        Rules.decide(
                                server.facts(),
                                new Request.NewEpoch(source, new EpochChoice.Planned(now)));
        long zxid = plan.mark().orElseThrow().zxid();
        return new Request.NewEpoch(
                source, new EpochChoice.OfPlan(Zxid.epoch(zxid), Rules.treeHash(zxid)));
    }

    private void restore(
            ModelEnsemble before,
            Request request,
            ModelServer archive,
            List<Integer> some,
            int left) {
        ModelEnsemble after = before;
        for (int index : some) {
            Plan plan = (Plan) Rules.decide(before.get(index).facts(), request);
            after = after.with(index, before.get(index).restored(plan, archive));
        }
        ModelEnsemble now = after;
        long zxid = now.get(some.getFirst()).data().lastZxid();
        boolean isFresh =
                some.equals(ALL)
                        && before.servers().stream()
                                .noneMatch(each -> each.data().isUnusedRestore());
        Restore restore =
                new Restore(
                        zxid,
                        request instanceof Request.Exact,
                        Optional.of(before).filter(_ -> isFresh),
                        true);
        step(
                () -> request + " on " + some,
                () -> {
                    if (some.equals(ALL)) {
                        checkRestored(now, zxid);
                    } else if (before.servers().stream()
                            .allMatch(each -> each.data().mark().isEmpty())) {
                        checkLasts(now, some, zxid);
                    }
                    goOn(now, restore, left - 1);
                });
    }

    private void goBack(ModelEnsemble before, Restore restore, List<Integer> some, int left) {
        ModelEnsemble after = before;
        for (int index : some) {
            // With a refusal, the command has the effect that it has on a smaller subset.
            if (!(decideBack(before.get(index), restore.zxid()) instanceof Plan plan)) {
                return;
            }
            after = after.with(index, before.get(index).goneBack(plan));
        }
        ModelEnsemble now = after;
        step(
                () -> "back on " + some,
                () -> {
                    some.forEach(index -> checkStaysBack(before, now, restore, index));
                    if (restore.before().isPresent()
                            && now.servers().stream()
                                    .allMatch(each -> each.hasGoneBackFrom(restore.zxid()))) {
                        checkGoneBack(now, restore);
                    }
                    goOn(now, restore, left - 1);
                });
    }

    private Decision decideBack(ModelServer server, long zxid) {
        StoredData data = server.data();
        Optional<StoredData> saved = server.savedCopy().map(ModelServer::data);
        Optional<RestoreMark> mark =
                data.mark()
                        .map(each ->
                                new RestoreMark(
                                        each.zxid(),
                                        each.saved(),
                                        shownMode.apply(each, saved.orElse(data))));
        StoredData shown =
                new StoredData(
                        data.oldestSnapshot(),
                        data.hasLog(),
                        data.epochs(),
                        data.last(),
                        mark,
                        data.exclusion());
        return Rules.decide(
                new Facts(shown, saved.isPresent(), server.facts().nextCopy()),
                new Request.Back(OptionalLong.of(zxid), saved, false));
    }

    /** The next command comes at once, or after some servers have served. */
    private void goOn(ModelEnsemble now, Restore restore, int left) {
        if (left > 0) {
            commands(now, Optional.of(restore), left);
        }
        boolean isBack =
                now.servers().stream().anyMatch(each -> each.hasGoneBackFrom(restore.zxid()));
        Restore later =
                new Restore(
                        restore.zxid(),
                        restore.isExact(),
                        restore.before(),
                        restore.backAtOnce() && !isBack);
        for (List<Integer> quorum : QUORUMS) {
            now.run(quorum)
                    .ifPresent(served ->
                            step(
                                    () -> quorum + " serve",
                                    () -> {
                                        check(
                                                EPOCHS_GROW,
                                                served.lastEpoch() > now.lastEpoch(),
                                                served);
                                        checkUncounted(now, quorum);
                                        if (left > 0) {
                                            commands(served, Optional.of(later), left);
                                        }
                                    }));
        }
    }

    // ---- the rules

    private void checkRestored(ModelEnsemble now, long zxid) {
        for (List<Integer> quorum : QUORUMS) {
            check(
                    RESTORED,
                    serves(now, quorum)
                            && now.leaderOf(quorum).orElseThrow().tree().restore() == zxid,
                    now);
        }
    }

    /** A restored server cannot know a forgotten server whose epoch is far from its own. */
    private void checkLasts(ModelEnsemble now, List<Integer> restored, long zxid) {
        for (int index : restored) {
            long replaced = now.get(index).savedCopy().orElseThrow().data().currentEpoch();
            for (int other : ALL) {
                if (Math.abs(now.get(other).data().currentEpoch() - replaced) < 500) {
                    check(
                            LASTS,
                            now.leaderOf(List.of(index, other))
                                    .filter(leader -> leader.data().lastZxid() > zxid)
                                    .isEmpty(),
                            now);
                }
            }
        }
    }

    /** The commands have counted only the writes in the saved copies as discarded. */
    private void checkUncounted(ModelEnsemble now, List<Integer> quorum) {
        ModelServer leader = now.leaderOf(quorum).orElseThrow();
        if (quorum.equals(ALL)
                || !leader.data().isUnusedRestore()
                || leader.data().mark().orElseThrow().mode() == Mode.EXACT) {
            return;
        }
        long counted =
                now.servers().stream()
                        .flatMap(each -> each.copies().stream())
                        .mapToLong(copy -> copy.tree().writes())
                        .reduce(0, (one, other) -> one | other);
        for (int index : quorum) {
            ModelServer voter = now.get(index);
            if (voter.tree().restore() == 0
                    && leader.savedCopy().orElseThrow().tree().restore() == 0) {
                check(UNCOUNTED, new ModelServer.Tree(counted, 0).contains(voter.tree()), now);
            }
        }
    }

    private void checkGoneBack(ModelEnsemble now, Restore restore) {
        ModelEnsemble before = restore.before().orElseThrow();
        for (List<Integer> quorum : QUORUMS) {
            // If servers serve between two runs of going back, the epochs after an exact restore do
            // not show which tree a server has. The simulated operator covers that case.
            if (serves(before, quorum) && (restore.backAtOnce() || !restore.isExact())) {
                check(SERVES, serves(now, quorum), now);
                check(
                        RETURNS,
                        now.leaderOf(quorum)
                                .orElseThrow()
                                .tree()
                                .contains(before.leaderOf(quorum).orElseThrow().tree()),
                        now);
            }
        }
    }

    /** After an exact restore, a server knows only the epoch in which it has served. */
    private void checkStaysBack(
            ModelEnsemble before, ModelEnsemble now, Restore restore, int index) {
        ModelServer server = before.get(index);
        for (int other : ALL) {
            ModelServer forgotten = now.get(other);
            boolean isKnown =
                    !restore.isExact()
                            || (!server.data().isUnusedRestore()
                                    && forgotten.data().end().equals(server.data().end()));
            if (isKnown
                    && forgotten.tree().restore() == restore.zxid()
                    && now.get(index).tree().restore() != restore.zxid()) {
                check(
                        STAYS_BACK,
                        now.leaderOf(List.of(index, other))
                                .filter(leader -> leader.tree().restore() == restore.zxid())
                                .isEmpty(),
                        now);
            }
        }
    }

    private static boolean serves(ModelEnsemble ensemble, List<Integer> quorum) {
        return ensemble.run(quorum).filter(ModelEnsemble::canAllJoin).isPresent();
    }

    private void check(String rule, boolean holds, ModelEnsemble now) {
        checked.add(rule);
        if (!holds) {
            throw new AssertionError(
                    rule + ": " + now + " after " + steps.stream().map(Supplier::get).toList());
        }
    }

    private void step(Supplier<String> name, Runnable rest) {
        steps.add(name);
        rest.run();
        steps.removeLast();
    }
}
