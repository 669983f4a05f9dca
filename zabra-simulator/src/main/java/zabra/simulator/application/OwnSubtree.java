package zabra.simulator.application;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.simulator.check.History;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.check.Znode;
import zabra.simulator.world.Dice;

/**
 * Makes compound writes in a subtree that nobody else changes, and checks each against the history.
 */
final class OwnSubtree {
    private static final String RULE = "a compound write takes effect once";

    private final RuleCounts counts;
    private final Application owner;
    private final ZabraClient client;
    private final History history;
    private final Dice dice;

    /** After a failure a write may still be on its way, so each failure starts a new subtree. */
    private int failures;

    OwnSubtree(
            Application owner, ZabraClient client, History history, Dice dice, RuleCounts counts) {
        this.counts = counts;
        this.owner = owner;
        this.client = client;
        this.history = history;
        this.dice = dice;
    }

    void write() {
        if (!owner.hasFaults()) {
            return;
        }
        String root = "/app/own/" + owner.name() + "-" + failures;
        String path = root + dice.pick(List.of("/a", "/a/x", "/b/y"));
        byte[] data = {(byte) dice.nextInt()};
        int version = stored(path).exists() ? stored(path).stat().version() + 1 : 0;
        switch (dice.between(0, 4)) {
            case 0 -> check("deleteAll", client.deleteAll(root), () -> !stored(root).exists());
            case 1 ->
                    owner.await("exists", client.exists(path), (_, _) -> owner.later(this::write));
            default ->
                    check(
                            "createOrSet",
                            client.createOrSet(path, data),
                            () ->
                                    Arrays.equals(stored(path).data().toByteArray(), data)
                                            && stored(path).stat().version() == version);
        }
    }

    private Znode stored(String path) {
        return history.model().at(path, history.last());
    }

    private void check(String call, CompletableFuture<?> reply, BooleanSupplier hasEffect) {
        owner.await(
                call,
                reply,
                (_, failure) -> {
                    boolean refused =
                            failure instanceof ClientException error
                                    && List.of(
                                                    ErrorCode.NONODE,
                                                    ErrorCode.NODEEXISTS,
                                                    ErrorCode.NOTEMPTY)
                                            .contains(error.code());
                    if (counts.checkUnless(failure != null && !refused, RULE)
                            && (refused || !hasEffect.getAsBoolean())) {
                        throw new Violation(RULE, call + " of " + owner + ": " + failure);
                    }
                    if (failure != null) {
                        failures++;
                    }
                    owner.later(this::write);
                });
    }
}
