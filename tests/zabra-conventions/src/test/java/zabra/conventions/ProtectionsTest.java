package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.peer.connection.WaitReason;
import zabra.peer.limits.Limit;
import zabra.peer.limits.Wait;

/** The list of protections has each limit and wait. {@link DocumentsTest} checks its tests. */
final class ProtectionsTest {
    private static final String PAGE = "docs/internals/protections.md";

    @Test
    void eachLimitAndWaitIsListed() throws IOException {
        String page = Files.readString(Repository.ofWorkingDirectory().root().resolve(PAGE));
        List<String> missing =
                Stream.<Enum<?>[]>of(Limit.values(), Wait.values(), WaitReason.values())
                        .flatMap(Stream::of)
                        .map(each -> each.getDeclaringClass().getSimpleName() + "." + each.name())
                        .filter(name -> !page.contains("`" + name + "`"))
                        .toList();
        assertThat(missing).as("%s needs each, with the test of its neighbour", PAGE).isEmpty();
    }
}
