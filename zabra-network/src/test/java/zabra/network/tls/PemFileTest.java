package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PemFileTest {
    @Test
    void manyHyphensDoNotOverflowTheStack() throws Exception {
        byte[] file =
                ("-----BEGIN CERTIFICATE-----" + "a-".repeat(100_000))
                        .getBytes(StandardCharsets.US_ASCII);
        assertThat(PemFile.read(file, new char[0]).certificates()).isEmpty();
    }
}
