package zabra.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WaitReasonTest {
    /** No class can begin or end a reason without naming it. */
    @Test
    void onlyItsOwnerNamesAReason() throws IOException, URISyntaxException {
        Map<String, Set<String>> users = new TreeMap<>();
        for (Path file : classFiles()) {
            ClassModel model = ClassFile.of().parse(file);
            String outer = file.getFileName().toString().split("[$.]", 2)[0];
            for (PoolEntry entry : model.constantPool()) {
                if (entry instanceof FieldRefEntry field
                        && field.owner().asInternalName().endsWith("/WaitReason")
                        && !outer.equals("WaitReason")) {
                    users.computeIfAbsent(field.name().stringValue(), _ -> new TreeSet<>())
                            .add(outer);
                }
            }
        }
        for (WaitReason reason : WaitReason.values()) {
            assertThat(users.get(reason.name()))
                    .as("the classes that name %s", reason)
                    .containsExactly(reason.owner.getSimpleName());
        }
    }

    private static List<Path> classFiles() throws IOException, URISyntaxException {
        Path directory = Path.of(Waits.class.getResource("Waits.class").toURI()).getParent();
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void theManualExplainsEachReason() throws IOException {
        assertThat(Files.readString(Path.of("../docs/load.md")))
                .contains(
                        Stream.of(WaitReason.values())
                                .map(reason -> "| `" + reason.label() + "` |")
                                .toList());
    }
}
