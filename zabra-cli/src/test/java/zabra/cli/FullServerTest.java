package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.server.ZabraServer;

/** The commands on a machine that has as many connections as the server allows. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FullServerTest {
    @TempDir Path home;

    @Test
    void theLimitIsNamedAndALockWaitsForAFreeConnection() throws Exception {
        try (ZabraServer server =
                TestServer.start(home.resolve("data"), "preAllocSize=0", "maxClientCnxns=1")) {
            String address = "127.0.0.1:" + server.clientPort();
            List<String> words =
                    List.of("lock", "/l", "-s", address, "--wait", "2m", "--", "echo", "ran");
            try (ZabraClient other = ZabraClient.to(address).connect()) {
                other.exists("/").await();
                try (RunningCommand lock = new RunningCommand(home, Map.of(), words)) {
                    assertThat(Run.of("get", "/", "-s", address).err()).contains("maxClientCnxns");
                    assertThat(lock.errorLine()).startsWith("warning:").contains("maxClientCnxns");
                    other.closeAsync().await();
                    assertThat(lock.end()).isEqualTo(new Run(0, "ran\n", ""));
                }
            }
        }
    }
}
