package zabra.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SlowRepliesTest {
    private static final int UNDER_WAY = 10;

    private final SlowReplies replies = new SlowReplies();
    private long now;

    /** One period in which eight replies start. */
    private void period(int lateStarts, long bytesPerMilli) {
        var signs = new SlowReplies.Signs();
        signs.starts = 8;
        signs.lateStarts = lateStarts;
        signs.millis = 1_000;
        signs.bytes = bytesPerMilli * signs.millis;
        now += 250;
        replies.add(signs, UNDER_WAY, now);
    }

    private int periodsUntilGrowth() {
        int periods = 0;
        for (; replies.allowed() == 0; periods++) {
            period(0, 1_000);
        }
        return periods;
    }

    @Test
    void moreRepliesMayBeginWhileEachKeepsItsRate() {
        period(0, 1_000);
        int first = replies.allowed();
        period(2, 900);
        assertThat(first).isGreaterThan(UNDER_WAY);
        assertThat(replies.allowed()).isGreaterThan(first);
        assertThat(replies.isShared()).isFalse();
    }

    @Test
    void aFallenRatePausesTheGrowthLongerThanLateStartsDo() {
        period(3, 1_000);
        assertThat(replies.isShared()).isTrue();
        assertThat(periodsUntilGrowth()).isEqualTo(2);

        period(0, 500);
        assertThat(periodsUntilGrowth()).isEqualTo(8);
    }
}
