package zabra.interop.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CurveTest {
    private static Curve curve(Quantity quantity, int samples, LongUnaryOperator value) {
        return new Curve(
                "server 1",
                quantity,
                LongStream.range(0, samples)
                        .mapToObj(at -> new Curve.Point(at, value.applyAsLong(at)))
                        .toList());
    }

    private static Curve heap(LongUnaryOperator kib) {
        return curve(Quantity.HEAP, 100, kib);
    }

    @Test
    void theFirstQuarterMayGrow() {
        assertThat(heap(at -> 1000 * Math.min(at, 25)).isFlat()).isTrue();
    }

    @Test
    void spikesASawtoothAndAFallAreFlat() {
        assertThat(heap(at -> at == 80 || at == 99 ? 90_000 : 9000).isFlat()).isTrue();
        assertThat(heap(at -> 9000 + at % 5 * 2000).isFlat()).isTrue();
        assertThat(heap(at -> 90_000 - 100 * at).isFlat()).isTrue();
    }

    @Test
    void aLeakOf100BytesForEachSessionIsNotFlatEvenUnderASawtooth() {
        long sessionsPerSample = 200;
        assertThat(heap(at -> at % 5 * 2000 + at * sessionsPerSample * 100 / 1024).isFlat())
                .isFalse();
    }

    @Test
    void aLateStepIsNotFlatEvenAfterAFall() {
        assertThat(heap(at -> at < 80 ? 9000 : 10_000).isFlat()).isFalse();
        assertThat(heap(at -> at < 50 || at >= 75 ? 10_000 : 9000).isFlat()).isFalse();
    }

    @Test
    void theAllowedRiseIsTheLimit() {
        assertThat(curve(Quantity.THREADS, 8, at -> at < 6 ? 30 : 33).isFlat()).isTrue();
        assertThat(curve(Quantity.THREADS, 8, at -> at < 6 ? 30 : 34).isFlat()).isFalse();
    }

    @Test
    void latencyIsNotJudged() {
        assertThat(curve(Quantity.LATENCY, 100, at -> at * 1000).isFlat()).isTrue();
    }

    @Test
    void tooFewSamplesAreNoVerdict() {
        assertThatThrownBy(() -> curve(Quantity.HEAP, 7, _ -> 9000).isFlat())
                .hasMessageContaining("7 samples are too few");
    }
}
