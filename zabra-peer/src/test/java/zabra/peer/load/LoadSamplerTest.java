package zabra.peer.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

final class LoadSamplerTest {
    private static final ClientInfo CLIENT =
            new ClientInfo(1, "10.0.0.1:50000", List.of("ip:10.0.0.1"), null);

    private final Accounting accounting = Accounting.of(1L << 30, 0);
    private final LoadSampler sampler = new LoadSampler(accounting, 0);
    private final JuteWriter out = new JuteWriter();
    private final JuteReader in = new JuteReader();
    private final RequestClass request = new RequestClass(in);
    private long millis;

    private void read(String path, int bytes) {
        sampler.at(millis);
        if (sampler.chooses(1, bytes)) {
            out.clear();
            out.writeString(path);
            in.wrap(out.array(), 0, out.position());
            request.read(OpCode.GET_DATA);
            sampler.add(millis, CLIENT, request, bytes);
        }
    }

    private Map<String, Double> counts(SampleWindow window) {
        return window.samples(millis).stream()
                .collect(
                        Collectors.groupingBy(
                                Sample::path, Collectors.summingDouble(Sample::weight)));
    }

    /** Each of the ten has 0.2 % of the requests. */
    @Test
    void findsTheTenBusiestAmongTenMillionPathsInBoundedMemory() {
        SplittableRandom random = new SplittableRandom(35);
        long largest = 0;
        for (int i = 0; i < 10_000_000; i++) {
            millis = i / 200;
            read("/cold/" + i, 100);
            if (i % 50 == 0) {
                read("/hot/" + random.nextInt(10), 100);
                largest = Math.max(largest, accounting.heapBytes());
            }
        }
        assertThat(largest).isLessThanOrEqualTo(4 << 20);
        for (SampleWindow window : List.of(accounting.now(), accounting.recent())) {
            Map<String, Double> counts = counts(window);
            assertThat(
                            counts.keySet().stream()
                                    .sorted(Comparator.comparingDouble(path -> -counts.get(path)))
                                    .limit(10))
                    .hasSize(10)
                    .allMatch(path -> path.startsWith("/hot/"));
            assertThat(
                            counts.values().stream().mapToDouble(count -> count).sum()
                                    / window.seconds(millis))
                    .isCloseTo(204_000, withinPercentage(5));
        }
    }

    @Test
    void isExactAgainAfterAFloodAndForgetsOldRequests() {
        for (int i = 0; i < 1_000_000; i++) {
            millis = i / 500;
            read("/flood", 100);
        }
        for (int i = 0; i < 1_000; i++) {
            millis += 10;
            read("/calm", 100);
        }
        assertThat(counts(accounting.now())).isEqualTo(Map.of("/calm", 500.0));
        assertThat(counts(accounting.recent()).get("/flood")).isCloseTo(1e6, withinPercentage(10));
        accounting.expire(millis + 300_000);
        assertThat(accounting.heapBytes()).isZero();
    }

    @Test
    void seesRareLargeRequestsInAFlood() {
        for (int i = 1; i <= 400_000; i++) {
            millis = i / 100;
            boolean large = i % 40_000 == 0;
            read(large ? "/large" : "/small", large ? 1 << 20 : 100);
        }
        assertThat(counts(accounting.now()).get("/large")).isCloseTo(10, withinPercentage(10));
    }
}
