package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CurrentTlsTest {
    @Test
    void onlyChangedFilesGetANewContext(@TempDir Path directory) throws Exception {
        TestStores stores = new TestStores(directory);
        Path keys = stores.write(stores.issue("CN=app", TestStores.NOW));
        CurrentTls tls = new CurrentTls(TestStores.options(keys, ""));
        SSLContext first = tls.context();
        assertThat(tls.context()).isSameAs(first);

        stores.write("server.pem", "half a file");
        assertThatThrownBy(tls::context).isInstanceOf(TlsException.class);
        stores.write(stores.issue("CN=app", TestStores.NOW.plusSeconds(1)));

        assertThat(tls.context()).isNotSameAs(first).isSameAs(tls.context());
    }
}
