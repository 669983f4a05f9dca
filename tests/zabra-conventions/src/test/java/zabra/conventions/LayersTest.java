package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.server.run.Loggers;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.telemetry.events.ServerEvents;

/** A layer of zabra-server uses only the layers above it in the table of ARCHITECTURE.md. */
final class LayersTest {
    private static final String SERVER = "zabra.server.";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z]+)` \\|");

    @Test
    void aLayerUsesOnlyEarlierLayers() throws IOException {
        List<String> layers = layersOfThePage();
        assertThat(inLayers().map(LayersTest::layer).distinct())
                .containsExactlyInAnyOrderElementsOf(layers);
        assertThat(usesOfLaterLayers(layers)).isEmpty();
        assertThat(usesOfLaterLayers(layers.reversed())).isNotEmpty();
    }

    @Test
    void loggersKeepTheirReleasedNames() {
        assertThat(Loggers.of(ClientPorts.class).getName())
                .isEqualTo("zabra.server.ports.ClientPorts");
        assertThat(Loggers.of(ServerEvents.class).getName())
                .isEqualTo("zabra.server.events.ServerEvents");
        assertThat(Loggers.of(Loggers.class).getName()).isEqualTo("zabra.server.run.Loggers");
        assertThat(
                        inLayers()
                                .filter(type -> !type.getPackageName().equals(SERVER + layer(type)))
                                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                                .map(call -> call.getDescription())
                                .filter(call -> call.contains("getLogger(java.lang.Class)")))
                .as("calls that must use Loggers.of")
                .isEmpty();
    }

    @Test
    void zabraAdminUsesNoFileAndNoSocket() {
        List<Bans> bans =
                Stream.of("java.nio.file.", "java.nio.channels.", "java.io.File", "java.net.Socket")
                        .map(type -> Bans.in(type, "let the caller bring the facts"))
                        .toList();
        assertThat(
                        Zabra.classes().stream()
                                .filter(type -> Zabra.module(type).equals("admin"))
                                .flatMap(type -> Bans.violations(type, bans)))
                .isEmpty();
    }

    private static List<String> layersOfThePage() throws IOException {
        String page =
                Files.readString(Repository.ofWorkingDirectory().root().resolve("ARCHITECTURE.md"));
        int start = page.indexOf("## Inside `zabra.server`");
        return ROW.matcher(page.substring(start, page.indexOf("\n#", start)))
                .results()
                .map(row -> row.group(1))
                .toList();
    }

    private static List<String> usesOfLaterLayers(List<String> layers) {
        return inLayers()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> isInALayer(use.getTargetClass()))
                .filter(use ->
                        layers.indexOf(layer(use.getTargetClass()))
                                > layers.indexOf(layer(use.getOriginClass())))
                .map(use -> use.getDescription())
                .toList();
    }

    private static Stream<JavaClass> inLayers() {
        return Zabra.classes().stream().filter(LayersTest::isInALayer);
    }

    private static boolean isInALayer(JavaClass type) {
        return type.getPackageName().startsWith(SERVER);
    }

    private static String layer(JavaClass type) {
        return type.getPackageName().split("\\.", -1)[2];
    }
}
