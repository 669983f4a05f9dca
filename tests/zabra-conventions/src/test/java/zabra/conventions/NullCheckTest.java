package zabra.conventions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles the new packages once more, with NullAway. The Error Prone that Maven shares between the
 * modules cannot load a plugin.
 */
@Tag("slow")
final class NullCheckTest {
    private static final Pattern SOURCE =
            Pattern.compile("zabra-[a-z]+/src/main/java/(.+)/[^/]+\\.java");

    /** The packages that are older than this check. Add none. */
    private static final String OLDER =
            "tests/zabra-conventions/src/test/resources/zabra/conventions/packages-without-null-check.txt";

    @TempDir Path directory;

    @Test
    void newPackagesAreMarkedAndHaveNoFinding() throws IOException {
        Repository repository = Repository.ofWorkingDirectory();
        List<String> older = Files.readAllLines(repository.root().resolve(OLDER));
        List<Path> sources = new ArrayList<>();
        for (Path file : repository.files(".java")) {
            Matcher source = SOURCE.matcher(repository.name(file));
            if (source.matches() && !older.contains(source.group(1).replace('/', '.'))) {
                assertThat(file.resolveSibling("package-info.java"))
                        .content()
                        .contains("@NullMarked");
                sources.add(file);
            }
        }
        assertThat(sources).isNotEmpty();
        assertThat(findings(sources)).isEmpty();
    }

    @Test
    void aNullIsFound() throws IOException {
        String text =
                "@org.jspecify.annotations.NullMarked class A { String a() { return null; } }";
        assertThat(findings(List.of(Files.writeString(directory.resolve("A.java"), text))))
                .contains("[NullAway]");
    }

    private String findings(List<Path> sources) {
        List<String> line = new ArrayList<>(List.of("-d", directory.toString(), "-proc:none"));
        line.addAll(List.of("-processorpath", System.getProperty("java.class.path")));
        line.add("-XDcompilePolicy=simple");
        line.add("--should-stop=ifError=FLOW");
        line.add("-XDaddTypeAnnotationsToSymbol=true");
        line.add(
                "-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR"
                        + " -XepOpt:NullAway:OnlyNullMarked=true");
        sources.forEach(source -> line.add(source.toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int code =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, out, out, line.toArray(String[]::new));
        return code == 0 ? "" : "javac has failed:\n" + out.toString(UTF_8);
    }
}
