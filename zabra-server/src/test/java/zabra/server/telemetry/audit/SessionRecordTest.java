package zabra.server.telemetry.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Id;

final class SessionRecordTest {
    @Test
    void namesTheSystemUserOfLocalAccessAndNoUnknownId() {
        List<Id> ids = List.of(new Id("local", "zookeeper"), new Id("token", "secret"));
        assertThat(SessionRecord.of(1, 0, "/127.0.0.1:0", ids).identities())
                .containsExactly("local:zookeeper", "token");
    }

    @Test
    void namesTheAlternativeNameOfACertificate() {
        List<Id> ids = List.of(new Id("san", "spiffe://example.org/solr"));
        assertThat(SessionRecord.of(1, 0, "/127.0.0.1:0", ids).identities())
                .containsExactly("san:spiffe://example.org/solr");
    }
}
