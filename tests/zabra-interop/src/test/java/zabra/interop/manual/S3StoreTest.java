package zabra.interop.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.backup.ObjectStore;

final class S3StoreTest {
    @Test
    void keepsObjectsInARealStoreAndReportsItsFailures(@TempDir Path home) throws IOException {
        try (SeaweedFs weed = new SeaweedFs(home)) {
            weed.start();
            ObjectStore store = ObjectStore.open(SeaweedFs.STORE, weed.environment());
            byte[] large = new byte[9 << 20];
            new Random(1).nextBytes(large);
            store.put("b/large", large);
            assertThat(store.get("b/large")).isEqualTo(large);
            store.delete("b/large");
            assertThatThrownBy(() -> store.get("b/large")).hasMessageContaining("NoSuchKey");

            // A page of a listing has 1,000 keys.
            for (int i = 0; i < 1001; i++) {
                store.put("a/" + i, new byte[1]);
            }
            assertThat(store.list("a")).hasSize(1001).doesNotHaveDuplicates().contains("a/1000");

            Map<String, String> wrong = new HashMap<>(weed.environment());
            wrong.put("AWS_SECRET_ACCESS_KEY", "wrong");
            assertThatThrownBy(() -> ObjectStore.open(SeaweedFs.STORE, wrong).list(""))
                    .hasMessageContaining("SignatureDoesNotMatch");
            takesKeysFromAProcessAndAMachine(weed, home);
            weed.kill();
            assertThatThrownBy(() -> store.list("")).isInstanceOf(IOException.class);
        }
    }

    /** Maven gives this module the shipped jar with AWS's SDK. */
    private static void takesKeysFromAProcessAndAMachine(SeaweedFs weed, Path home)
            throws IOException {
        Map<String, String> environment = new HashMap<>(weed.environment());
        environment.remove("AWS_ACCESS_KEY_ID");
        environment.remove("AWS_SECRET_ACCESS_KEY");
        environment.put("HOME", home.toString());
        String key = "{\"Version\": 1, \"AccessKeyId\": \"key\", \"SecretAccessKey\": \"secret\"}";
        Path config = home.resolve("config");
        Files.writeString(config, "[default]\ncredential_process = echo '" + key + "'\n");
        environment.put("AWS_CONFIG_FILE", config.toString());
        assertThat(ObjectStore.open(SeaweedFs.STORE, environment).exists("a/1")).isTrue();

        Files.delete(config);
        // The key of a role always has an end.
        String ofRole = key.replace("}", ", \"Expiration\": \"2999-01-01T00:00:00Z\"}");
        HttpServer metadata =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        metadata.createContext(
                "/",
                exchange -> {
                    boolean wantsKey = exchange.getRequestURI().getPath().endsWith("/role");
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write((wantsKey ? ofRole : "role").getBytes(UTF_8));
                    exchange.close();
                });
        metadata.start();
        String service = "http://127.0.0.1:" + metadata.getAddress().getPort();
        environment.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", service);
        environment.remove("AWS_EC2_METADATA_DISABLED");
        // Even a bug must not reach the real metadata service.
        System.setProperty("aws.ec2MetadataServiceEndpoint", service);
        System.setProperty("aws.disableEc2Metadata", "false");
        try {
            assertThat(ObjectStore.open(SeaweedFs.STORE, environment).exists("a/1")).isTrue();
        } finally {
            System.clearProperty("aws.disableEc2Metadata");
            System.clearProperty("aws.ec2MetadataServiceEndpoint");
            metadata.stop(0);
        }
    }
}
