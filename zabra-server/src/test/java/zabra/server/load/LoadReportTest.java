package zabra.server.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.json.JsonReader;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.Sample;
import zabra.protocol.OpCode;
import zabra.server.reports.Row;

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
    void aCertificateIsNotBlamedForOtherSessionsOfItsHost() throws IOException {
        List<Sample> samples = List.of(newSession(), newSession(), newSession("x509:CN=admin"));
        assertThat(
                        Row.of(JsonReader.read(new LoadReport(samples, 1).json().toString()))
                                .rows("clients"))
                .map(row -> row.number("writes") + " " + row.list("identities"))
                .containsExactly("2.0 []", "1.0 [x509:CN=admin]");
    }
}
