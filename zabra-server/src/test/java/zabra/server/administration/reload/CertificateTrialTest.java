package zabra.server.administration.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.network.ProbeResult;

final class CertificateTrialTest {
    /**
     * A row has the answers to the next files, to the present files, and to the next files again.
     */
    @ParameterizedTest
    @CsvSource({
        "ADMITTED, false",
        "FAILED FAILED, false",
        "SILENT SILENT, false",
        "SILENT ADMITTED ADMITTED, false",
        "FAILED ADMITTED ADMITTED, false",
        "FAILED ADMITTED FAILED, true",
        "SILENT ADMITTED SILENT, true"
    })
    void aMemberThatReturnsBetweenTwoCallsHoldsNoFilesBack(String results, boolean holdsBack) {
        Iterator<ProbeResult> answers =
                Stream.of(results.split(" ", -1))
                        .map(kind -> new ProbeResult(ProbeResult.Kind.valueOf(kind), kind))
                        .iterator();
        LongFunction<ProbeResult> member = _ -> answers.next();

        assertThat(CertificateTrial.failOnlyWithNext(Set.of(2L), member, member))
                .hasSize(holdsBack ? 1 : 0);
    }
}
