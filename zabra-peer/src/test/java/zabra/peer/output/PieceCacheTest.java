package zabra.peer.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.JuteWriter;

final class PieceCacheTest {
    private static final int SIZE = 100_000;

    private final Account account =
            new MemoryBudget(MemoryLimits.ofHeap(64 << 20)).of(MemoryKind.REPLIES);
    private final ReplyPieces reply = new ReplyPieces(new SharedPieces(account, SIZE * 5 / 2));

    /** Makes a reply and drops it. Returns whether it came from the cache. */
    private boolean isCached(String key, int length) {
        JuteWriter out = new JuteWriter();
        boolean[] written = {false};
        long before = account.used();
        reply.begin(out);
        reply.writeCached(
                out,
                key,
                0,
                () -> {
                    written[0] = true;
                    reply.writeBuffer(out, new byte[length], 0, length);
                });
        assertThat(reply.length()).isEqualTo(Integer.BYTES + length);
        assertThat(account.used()).isGreaterThan(before + SharedPieces.PIECE_BYTES);
        reply.discard();
        assertThat(account.used()).isEqualTo(before);
        return !written[0];
    }

    @Test
    void dropsTheLeastRecentlyUsedEntry() {
        assertThat(isCached("a", SIZE)).isFalse();
        assertThat(isCached("b", SIZE)).isFalse();
        assertThat(isCached("a", SIZE)).isTrue();
        assertThat(isCached("c", SIZE)).isFalse();
        assertThat(isCached("a", SIZE)).isTrue();
        assertThat(isCached("b", SIZE)).isFalse();
    }

    @Test
    void anEntryBeyondTheLimitDisplacesNothing() {
        isCached("a", SIZE);
        isCached("large", 3 * SIZE);
        assertThat(isCached("large", 3 * SIZE)).isFalse();
        assertThat(isCached("a", SIZE)).isTrue();
    }

    @Test
    void givesItsRoomToReplies() {
        isCached("a", SIZE);
        account.add(account.max());
        isCached("b", SIZE);
        assertThat(isCached("a", SIZE)).isFalse();
    }
}
