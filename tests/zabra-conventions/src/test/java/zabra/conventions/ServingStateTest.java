package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import org.junit.jupiter.api.Test;

/** One class stops serving, and the questions of consensus change nothing. */
final class ServingStateTest {
    private static JavaClass replica(String name) {
        return Zabra.classes().get("zabra.peer.replica." + name);
    }

    @Test
    void onlyServingStateDisconnectsAllClients() {
        assertCalledOnlyByServingState(replica("Sessions").getMethod("disconnectAll"));
        assertCalledOnlyByServingState(replica("Applier").getMethod("abandon"));
        assertCalledOnlyByServingState(replica("PendingSyncs").getMethod("abandon"));
    }

    private static void assertCalledOnlyByServingState(JavaMethod method) {
        assertThat(method.getAccessesToSelf())
                .as(method.getFullName())
                .extracting(access -> access.getOriginOwner().getSimpleName())
                .containsOnly("ServingState");
    }

    /** A method without a result can only be called for its effect. */
    @Test
    void answersCallNoCommand() {
        assertThat(replica("ReplicaAnswers").getMethodCallsFromSelf())
                .filteredOn(call -> call.getTarget().getRawReturnType().isEquivalentTo(void.class))
                .extracting(call -> call.getTarget().getName())
                .isEmpty();
    }
}
