package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import zabra.admin.operations.OwnWord;

final class BackupNoticeTest {
    private Instant now = Instant.EPOCH;
    private String answer = OwnWord.NOTED;
    private int asked;

    private final BackupNotice notice =
            new BackupNotice(
                    _ -> {
                        asked++;
                        return answer;
                    },
                    true,
                    () -> now);

    private void copy(int times) {
        for (int i = 0; i < times; i++) {
            now = now.plus(BackupLoop.INTERVAL);
            notice.completeAt(now);
        }
    }

    @Test
    void aServerThatRestartsIsToldAgainAtOnce() {
        for (int restart = 0; restart < 10; restart++) {
            answer = "";
            copy(1);
            answer = OwnWord.NOTED;
            copy(1);
        }
        assertThat(asked).isEqualTo(20);
    }

    @Test
    void aServerThatAlwaysRefusesIsSeldomAsked() {
        answer = "";
        copy(900);
        assertThat(asked).isBetween(6, 12);
    }
}
