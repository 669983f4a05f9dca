package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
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
            weed.kill();
            assertThatThrownBy(() -> store.list("")).isInstanceOf(IOException.class);
        }
    }
}
