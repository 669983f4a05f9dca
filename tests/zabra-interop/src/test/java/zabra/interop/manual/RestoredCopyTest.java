package zabra.interop.manual;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.interop.server.Await;
import zabra.tree.EnsembleId;

/** Follows "The disk of another ensemble" in recovery.md, with a backup that lacks /late. */
final class RestoredCopyTest extends ServersToRestore {
    private static final String EXACT = "zabra restore --replace zoo.cfg < ../backup.zip";

    private String original;

    @BeforeEach
    void backUp() throws Exception {
        shell.type(place(1), "zabra backup zoo.cfg > ../backup.zip");
        start(1, 2, 3);
        create(1, "/late");
        assertServe(List.of("a", "b", "c", "late"), 1, 2, 3);
        original = id(1);
        stopAll();
    }

    private String id(int sid) throws InterruptedException {
        try (ZabraClient client = client(sid)) {
            Await.until(
                    "the id is committed",
                    TIMEOUT,
                    () -> client.get(EnsembleId.PATH).await().stat().version() == 2);
            return new String(client.get(EnsembleId.PATH).await().data(), US_ASCII);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDiskOfACopyStaysOutOfTheOriginal(boolean plans) throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            loseDisk(sid);
        }
        String plan = "zabra restore zoo.cfg --plan --from ../backup.zip";
        onEach(plans ? printed("--tree", onEach(plan, 1)) : EXACT, 1, 2, 3);
        start(1, 2, 3);
        assertThat(id(3)).isEqualTo(id(1)).isEqualTo(id(2)).isNotEqualTo(original);
        stopAll();

        shell.type(home, "rm -r 1 2 && mv lost1 1 && mv lost2 2");
        start(1, 3, 2);

        assertServe(List.of("a", "b", "c", "late"), 1, 2);
        assertThat(shell.type(home, "zabra ask srvr -s " + address(3) + " || true"))
                .contains("not currently serving");
    }

    @Test
    void aRestoreInPlaceKeepsTheIdAndAForgottenServerDoesNotUndoIt() throws Exception {
        onEach(EXACT, 1, 2);
        start(3, 1, 2);

        assertServe(List.of("a", "b", "c"), 1, 2, 3);
        assertThat(List.of(id(1), id(2), id(3))).containsOnly(original);
    }

    @Test
    void serversAgreeOnAnIdIfOnlyOneOfThemHadTheOldId() throws Exception {
        loseDisk(2);
        loseDisk(3);
        onEach(EXACT, 1, 2, 3);
        start(2, 3);
        String chosen = id(2);
        start(1);

        assertServe(List.of("a", "b", "c"), 1);
        assertThat(id(1)).isEqualTo(chosen);
    }
}
