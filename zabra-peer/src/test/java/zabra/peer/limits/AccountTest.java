package zabra.peer.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AccountTest {
    private final Account account = new Account(1000);
    private final List<String> granted = new ArrayList<>();
    private final Map<String, Account.Claim> claims = new HashMap<>();

    private boolean ask(String name, long bytes, boolean hasMore) {
        return claims.computeIfAbsent(name, _ -> account.new Claim(() -> granted.add(name)))
                .acquire(bytes, hasMore);
    }

    @Test
    void aClientWithOneRequestDoesNotWaitForACrowd() {
        for (int i = 0; i < 100; i++) {
            assertThat(ask("greedy" + i, 400, true)).isEqualTo(i == 0);
        }
        assertThat(ask("modest", 400, false)).isFalse();
        claims.get("greedy0").release();
        assertThat(granted).containsExactly("modest");
    }

    @Test
    void aClaimLargerThanTheLimitIsNotPassedForEver() {
        ask("0", 300, true);
        ask("huge", 3000, true);
        int passed = 1;
        for (; passed < 100 && !granted.contains("huge"); passed++) {
            ask("" + passed, 300, true);
            claims.get("" + (passed - 1)).release();
        }
        assertThat(passed).isBetween(2, 13);
        claims.values().forEach(Account.Claim::release);
        assertThat(account.used()).isZero();
        assertThat(account.hasWaiters()).isFalse();
    }
}
