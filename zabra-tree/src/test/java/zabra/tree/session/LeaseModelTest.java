package zabra.tree.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.tree.session.LeaseModel.Mistake;

@Tag("slow")
final class LeaseModelTest {
    private static final int LATE_REPLIES = 3;

    @Test
    void noSessionExpiresWhileItsClientSeemsConnected() {
        LeaseModel model = new LeaseModel(LATE_REPLIES, Mistake.NONE);

        assertThat(model.findEarlyExpiry()).isEmpty();
        assertThat(model.states()).isGreaterThan(1_000_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"ARRIVAL_COUNTS", "NO_REPETITION"})
    void theModelFindsAMistake(Mistake mistake) {
        assertThat(new LeaseModel(LATE_REPLIES, mistake).findEarlyExpiry()).isPresent();
    }
}
