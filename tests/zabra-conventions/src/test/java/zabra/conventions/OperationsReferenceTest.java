package zabra.conventions;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.admin.operations.Effect;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;

final class OperationsReferenceTest {
    /** Only Zabra's own processes call these operations, so the manual does not promise them. */
    private static final List<Operation<?, ?>> INTERNAL =
            List.of(
                    Operations.NOTE_BACKUP,
                    Operations.NOTE_STORE,
                    Operations.NOTE_REACH,
                    Operations.NOTE_FLAGS,
                    Operations.APPLIES_RULES,
                    Operations.PROVE_LINK);

    @Test
    void theManualListsEveryOperationForUsers() throws IOException {
        new ReferencePage("administration.md")
                .expectSection(
                        "operations",
                        ReferencePage.table(
                                        "path below `/zookeeper/zabra`", "report or effect", "for")
                                + Operations.all().stream()
                                        .filter(operation -> !INTERNAL.contains(operation))
                                        .map(OperationsReferenceTest::row)
                                        .collect(Collectors.joining()));
    }

    private static String row(Operation<?, ?> operation) {
        return ReferencePage.row(
                (operation.has(Operation.Trait.BY_DELETE) ? "delete `" : "`")
                        + operation.path().substring(1)
                        + operation.arguments().syntax()
                        + "`",
                (operation.effect() instanceof Effect.Changes ? "**changes:** " : "")
                        + operation.meaning()
                        + (operation.has(Operation.Trait.NEEDS_QUORUM) ? ". Needs a quorum" : ""),
                operation.right().holder());
    }
}
