package zabra.conventions;

import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.admin.operations.Effect;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;

final class OperationsReferenceTest {

    @Test
    void theManualListsEveryOperation() throws IOException {
        new ReferencePage("administration.md")
                .expectSection(
                        "operations",
                        ReferencePage.table(
                                        "path below `/zookeeper/zabra`",
                                        "report or effect",
                                        "for",
                                        "since")
                                + Operations.all().stream()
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
                operation.right().holder(),
                operation.since());
    }
}
