package zabra.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RequestTraitsTest {
    @ParameterizedTest
    @EnumSource
    void theTraitsOfARequestAgree(OpCode op) {
        boolean reads = op.effect() instanceof Effect.Read;
        boolean writes = op.effect() instanceof Effect.Write;
        assertThat(op.route() == Route.READ).isEqualTo(reads);
        if (writes) {
            assertThat(op.route()).isIn(Route.ORDERED, Route.UNKNOWN);
            assertThat(op.isRepeatable()).isFalse();
        }
        if (op.writesZnodes()) {
            assertThat(op.layout().beginsWithPath() || op.layout() == Layout.PARTS).isTrue();
        }
        if (op.part() != OpCode.Part.NEVER) {
            assertThat(op.layout().beginsWithPath()).isTrue();
            assertThat(op.part() == OpCode.Part.OF_MULTI ? writes : reads).isTrue();
        }
    }
}
