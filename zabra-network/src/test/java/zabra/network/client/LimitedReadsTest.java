package zabra.network.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

final class LimitedReadsTest {
    private final LimitedReads reads = new LimitedReads();

    private ByteBuf allocate(int bytesMax) {
        reads.limitTo(() -> bytesMax);
        return reads.newHandle().allocate(UnpooledByteBufAllocator.DEFAULT);
    }

    @Test
    void eachReadIntoTheSharedBufferBeginsEmptyAndKeepsItsLimit() {
        ByteBuf shared = Unpooled.buffer(1000, 1000);
        reads.readInto(shared);
        for (int limit : new int[] {100, 1000, 1}) {
            ByteBuf buffer = allocate(limit);
            assertThat(buffer).isSameAs(shared);
            assertThat(buffer.readableBytes()).isZero();
            assertThat(buffer.writableBytes()).isEqualTo(limit);
            buffer.writeByte(1);
            assertThat(buffer.release()).isFalse();
        }
        ByteBuf larger = allocate(1001);
        assertThat(larger.writableBytes()).isEqualTo(1001);
        assertThat(larger.release()).isTrue();
        assertThat(shared.release()).isTrue();
    }
}
