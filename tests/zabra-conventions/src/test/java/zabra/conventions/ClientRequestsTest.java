package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.client.Reply;
import zabra.client.ZabraClient;

/** The client's page has one table of all requests. */
final class ClientRequestsTest {
    private static final Pattern CALL = Pattern.compile("`(\\w+)\\(");

    @Test
    void theTableHasEachRequestAndNoOther() throws IOException {
        List<String> listed =
                Files.readAllLines(Repository.ofWorkingDirectory().root().resolve("docs/client.md"))
                        .stream()
                        .dropWhile(line -> !line.startsWith("| request |"))
                        .takeWhile(line -> line.startsWith("|"))
                        .flatMap(row -> CALL.matcher(row.split("\\|", -1)[1]).results())
                        .map(call -> call.group(1))
                        .toList();
        assertThat(listed)
                .hasSameElementsAs(
                        Stream.of(ZabraClient.class.getMethods())
                                .filter(method -> method.getReturnType() == Reply.class)
                                .map(method -> method.getName())
                                .toList());
    }
}
