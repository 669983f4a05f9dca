package zabra.server.administration.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.Sample;
import zabra.protocol.OpCode;

final class LoadReportTest {
    private static Sample newSession(String... identities) {
        return new Sample(
                0,
                new ClientInfo(0, "10.0.0.1", List.of(identities), null),
                OpCode.CREATE_SESSION,
                "",
                1,
                0,
                1,
                0);
    }

    @Test
    void aCertificateIsNotBlamedForOtherSessionsOfItsHost() {
        List<Sample> samples = List.of(newSession(), newSession(), newSession("x509:CN=admin"));
        assertThat(new LoadReport(samples, 1).report().clients())
                .map(row -> row.rates().writes() + " " + row.client().identities())
                .containsExactly("2.0 []", "1.0 [x509:CN=admin]");
    }
}
