package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.client.ZabraClient;

/** Follows "The quorum is lost for good" in recovery.md: servers 2 and 3 have lost their disks. */
final class LostQuorumPageTest extends ThreeServers {

    @BeforeEach
    void twoOfThreeDisksAreLost() throws Exception {
        start(1, 2, 3);
        create(1, "/precious");
        stopAll();
        for (int sid = 2; sid <= 3; sid++) {
            loseDisk(sid);
        }
    }

    @Test
    void allServersGetTheDataOfTheSurvivor() throws Exception {
        start(2, 3);
        create(2, "/new");
        start(1);
        stopAll();

        String command = printed("--tree", type(1, "survivor"));
        for (int sid = 2; sid <= 3; sid++) {
            Files.copy(place(1).resolve("survivor.zip"), place(sid).resolve("survivor.zip"));
        }
        onEach(command + " --yes", 1, 2, 3);
        start(2, 3, 1);
        assertServesTheData(3);
    }

    @Test
    @Tag("soak")
    void anArchiveIsRestoredByAPlanOrAsItIs() throws Exception {
        shell.type(
                place(1),
                "zabra backup zoo.cfg > backup.zip; cp backup.zip ../2; cp backup.zip ../3");
        onEach(printed("--tree", type(1, "archive")), 1, 2, 3);
        start(1, 2, 3);
        assertServesTheData(3);
        stopAll();

        for (int sid = 1; sid <= 3; sid++) {
            type(sid, "exact");
        }
        start(1, 2, 3);
        assertServesTheData(3);
    }

    @Test
    void filesThatWereCopiedToAWaitingServerAreUsed() throws Exception {
        configure(2, "db.autocreate=agreed\n" + line(1) + line(2) + line(3));
        start(2);
        stopAll();
        shell.type(home, "cp -a 1/data/version-2 2/data/");
        loseDisk(1);
        start(1, 2, 3);
        assertServesTheData(2);
    }

    private void assertServesTheData(int sid) throws InterruptedException {
        create(sid, "/after");
        try (ZabraClient client = client(sid)) {
            assertThat(client.children("/").await().names())
                    .containsExactlyInAnyOrder("zookeeper", "precious", "after");
        }
    }

    private String type(int sid, String label) throws Exception {
        return shell.type(place(sid), Shell.commands("recovery.md").get(label));
    }
}
