package zabra.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The chart as Helm renders it. */
final class Chart {
    static final String NEW_CLUSTER = "1.30.0";
    static final String OLD_CLUSTER = "1.20.2";

    /** A call of lookup, with its four arguments. */
    private static final Pattern LOOKUP =
            Pattern.compile("lookup( \"\\S+ \\S+(?: (?:\\([^)]*\\)|[^ )]+)){2})");

    private static final Path SHARED_COPY = sharedCopy();

    private Chart() {}

    private static Path sharedCopy() {
        try {
            Path copy = Files.createTempDirectory("chart");
            copyTo(copy, UnaryOperator.identity(), "{}");
            try (Stream<Path> files = Files.walk(copy)) {
                files.forEach(file -> file.toFile().deleteOnExit());
            }
            return copy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Helm helm() {
        return new Helm(SHARED_COPY);
    }

    /**
     * The objects of a release {@code zabra}.
     *
     * @param values as in a file of values; empty for the defaults
     */
    static List<JsonNode> render(String kubeVersion, String values) {
        return render(helm(), kubeVersion, values);
    }

    private static List<JsonNode> render(Helm helm, String kubeVersion, String values) {
        Path file = null;
        try {
            TemplateCommand command =
                    helm.template()
                            .withName("zabra")
                            .withNamespace("default")
                            .withKubeVersion(kubeVersion);
            if (!values.isEmpty()) {
                file = Files.createTempFile("values", ".yaml");
                Files.writeString(file, values);
                command.withValuesFile(file);
            }
            return Deploy.objects(command.call());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            if (file != null) {
                file.toFile().delete();
            }
        }
    }

    /**
     * The pod that "helm test" makes. Helm in this process leaves hooks out, so it is given a copy
     * in which it is none.
     *
     * @param copy an empty directory
     */
    static JsonNode test(Path copy, String values) {
        return render(copyTo(copy), NEW_CLUSTER, values).stream()
                .filter(object -> object.path("kind").asText().equals("Pod"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no test"));
    }

    /**
     * The objects after {@code helm upgrade --reuse-values}, which uses the defaults of the
     * installed chart instead of those of the new one.
     *
     * @param copy an empty directory
     */
    static List<JsonNode> upgraded(Path copy, String release, String values) throws IOException {
        Helm helm = copyTo(copy);
        try (InputStream old = Chart.class.getResourceAsStream("values-" + release + ".yaml")) {
            Files.write(copy.resolve("values.yaml"), old.readAllBytes());
        }
        return render(helm, NEW_CLUSTER, values);
    }

    /**
     * The objects of a parent that has the chart under the alias {@code zookeeper}.
     *
     * @param parent an empty directory
     */
    static List<JsonNode> asSubchart(Path parent, String values) throws IOException {
        copyTo(parent.resolve("charts/zabra"));
        Files.writeString(
                parent.resolve("Chart.yaml"),
                """
                apiVersion: v2
                name: parent
                version: 1.0.0
                dependencies:
                  - {name: zabra, alias: zookeeper, version: '*', condition: zookeeper.enabled}
                """);
        return render(new Helm(parent), NEW_CLUSTER, values);
    }

    /**
     * The objects of an upgrade in a cluster that has objects.
     *
     * @param copy an empty directory
     * @param cluster those objects in YAML, by API version, kind, namespace and name
     */
    static List<JsonNode> upgradedIn(Path copy, String cluster, String values) {
        return render(
                copyTo(copy, text -> text.replace(".Release.IsUpgrade", "true"), cluster),
                NEW_CLUSTER,
                values);
    }

    /**
     * The objects of one more template.
     *
     * @param copy an empty directory
     */
    static List<JsonNode> withTemplate(Path copy, String template, String values)
            throws IOException {
        Helm helm = copyTo(copy);
        Files.writeString(copy.resolve("templates/more.yaml"), template);
        return render(helm, NEW_CLUSTER, values);
    }

    private static Helm copyTo(Path copy) {
        return copyTo(copy, text -> text.replace("helm.sh/hook", "a/b"), "{}");
    }

    /** Helm in this process would ask the developer's cluster, so lookup reads the given one. */
    private static Helm copyTo(Path copy, UnaryOperator<String> edit, String cluster) {
        String fake = "dig$1 dict (fromYaml `" + Matcher.quoteReplacement(cluster) + "`)";
        Path chart = Deploy.path("chart/zabra");
        try (Stream<Path> files = Files.walk(chart)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path target = copy.resolve(chart.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    String text = edit.apply(Files.readString(file));
                    Files.writeString(target, LOOKUP.matcher(text).replaceAll(fake));
                }
            }
            return new Helm(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
