package zabra.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.storage.SimulatedDisk;

final class InstallTest {
    @Test
    void theFilesOfAnUnfinishedSavedCopyGoBackToTheirOwnDirectories() throws IOException {
        List<String> ofData = List.of("snapshot.5", "replacing-1.snapshot.5", "replacing-1.list");
        List<String> ofLog = List.of("log.6", "replacing-1.log.6", "replacing-1.tail");
        SimulatedDisk saved = new SimulatedDisk();
        for (List<String> names : List.of(ofData, ofLog)) {
            for (String name : names) {
                saved.open(name).close();
            }
        }
        Install install = new Install(new SimulatedDisk(), new SimulatedDisk());

        install.savedFiles(saved);

        assertThat(install.snapshots().list()).hasSameElementsAs(ofData);
        assertThat(install.logs().list()).hasSameElementsAs(ofLog);
    }
}
