package zabra.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.SharedLimit;
import zabra.threads.Race;

/**
 * One lane frees memory while a connection of another lane asks for room, or stops waiting for it.
 * No claim waits beside free room, and the account has exactly what is held.
 */
public final class AccountRace implements Race {
    private final MemoryBudget budget = new MemoryBudget(MemoryLimits.ofHeap(64 << 20));
    private final LaneMemory freeing = new LaneMemory(budget, null);
    private final LaneMemory asking = new LaneMemory(budget, null);
    private final Account account = asking.allRequests;
    private final long bytes = account.max() / 2;

    /** With one byte more in use, the claim does not fit. */
    private final long staying = account.max() / 4;

    private final Account.Claim claim = account.new Claim(() -> this.toldLater = true);
    private final boolean leaves;
    private boolean toldAtOnce;
    private boolean toldLater;

    private AccountRace(boolean leaves) {
        this.leaves = leaves;
        freeing.requests.add(staying + 1);
    }

    public static AccountRace asking() {
        return new AccountRace(false);
    }

    public static AccountRace leaving() {
        AccountRace race = new AccountRace(true);
        race.ask();
        return race;
    }

    private void ask() {
        toldAtOnce = claim.acquire(bytes, false);
        asking.publish();
    }

    private void free() {
        freeing.requests.add(-1);
        freeing.publish();
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(LaneMemory.class, Account.class);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(SharedLimit.Part.class, "add", "publish"),
                new Step(Account.class, "next"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(this::free, leaves ? claim::release : this::ask);
    }

    @Override
    public void check() {
        assertThat(account.hasWaiters()).as("a claim waits").isFalse();
        assertThat(claim.isHeld()).as("the claim is held").isEqualTo(!leaves);
        assertThat(account.used()).isEqualTo(staying + (leaves ? 0 : bytes));
        assertThat(leaves || toldAtOnce || toldLater).as("the connection knows").isTrue();
    }
}
