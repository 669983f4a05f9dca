package zabra.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.http.HttpCall;

final class BrowserGuardTest {
    @ParameterizedTest
    @CsvSource({
        "stack_zoo1:8080, true",
        "STACK_Zoo1.:8080, true",
        "zoo1.test, true",
        "stack_zoo2, false",
        "stack_zoo1.test., false"
    })
    void theHostMustBeListed(String host, boolean accepted) {
        BrowserGuard guard = new BrowserGuard(List.of("stack_zoo1", "zoo1.test."));
        HttpCall call =
                new HttpCall(
                        "GET",
                        "/",
                        Map.of(),
                        Map.of("host", host),
                        "127.0.0.1",
                        false,
                        Optional.empty(),
                        InputStream.nullInputStream());

        assertThat(catchThrowable(() -> guard.checkHost(call)) == null).isEqualTo(accepted);
    }
}
