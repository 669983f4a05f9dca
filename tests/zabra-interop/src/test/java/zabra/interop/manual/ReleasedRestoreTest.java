package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import zabra.client.ZabraClient;

/**
 * Goes back on two servers that release e032105 has restored, which stored no mode. Before the
 * restore, server 1 had missed an election and the znode /later0. The tree of {@code new-epoch} has
 * been served, and has got the znode /new.
 */
final class ReleasedRestoreTest extends ThreeServers {
    private void copy(String mode) throws Exception {
        Path sample = Path.of(getClass().getResource("e032105/" + mode).toURI());
        shell.type(home, "for n in 1 2; do cp -R '" + sample + "'/$n/. $n/data; done");
    }

    private void goBack() throws Exception {
        onEach(printed("--back", onEach("zabra restore zoo.cfg --back --dry-run", 1)), 1, 2);
    }

    private void assertServe(boolean withNew) throws Exception {
        start(1, 2);
        for (int sid = 1; sid <= 2; sid++) {
            try (ZabraClient client = client(sid)) {
                var names = client.children("/").await().names();
                assertThat(names).contains("n14", "later0");
                assertThat(names.contains("new")).isEqualTo(withNew);
            }
        }
        stopAll();
    }

    @Test
    void bothServeAfterGoingBackFromAnExactRestore() throws Exception {
        copy("exact");
        goBack();
        assertServe(false);
    }

    @Test
    void bothServeTheTreeOfAPlanAndGoBackFromIt() throws Exception {
        copy("new-epoch");
        assertServe(true);
        goBack();
        assertServe(false);
    }
}
