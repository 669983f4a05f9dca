package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.client.ZabraClient;
import zabra.storage.FileSystemDisk;
import zabra.storage.RestoreMark;

/**
 * Goes back on two servers that a release has restored. Release e032105 stored no mode. Before the
 * restore, server 1 had missed an election and the znode /later0. The tree of {@code new-epoch} has
 * been served, and has got the znode /new.
 */
final class ReleasedRestoreTest extends ThreeServers {
    private void copy(String directory, RestoreMark.Mode stored) throws Exception {
        Path sample = Path.of(getClass().getResource(directory).toURI());
        shell.type(home, "for n in 1 2; do cp -R '" + sample + "'/$n/. $n/data; done");
        FileSystemDisk snapshots = new FileSystemDisk(place(1).resolve("data/version-2"), false);
        assertThat(RestoreMark.read(snapshots).map(RestoreMark::mode)).contains(stored);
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

    @ParameterizedTest
    @CsvSource({"e032105, UNKNOWN", "4bc40b2, EXACT"})
    void bothServeAfterGoingBackFromAnExactRestore(String release, RestoreMark.Mode stored)
            throws Exception {
        copy(release + "/exact", stored);
        goBack();
        assertServe(false);
    }

    @ParameterizedTest
    @CsvSource({"e032105, UNKNOWN", "4bc40b2, NEW_EPOCH"})
    void bothServeTheTreeOfAPlanAndGoBackFromIt(String release, RestoreMark.Mode stored)
            throws Exception {
        copy(release + "/new-epoch", stored);
        assertServe(true);
        goBack();
        assertServe(false);
    }
}
