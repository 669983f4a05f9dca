package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A function fits on a screen. How long a file may be is a matter of judgement. */
final class SizesTest {
    private static final int LINES_MAX = 70;

    @Test
    void noFunctionIsTooLong() throws IOException {
        assertThat(longFunctions(Repository.ofWorkingDirectory().files(".java")))
                .as("longer than %d lines: it does several things", LINES_MAX)
                .isEmpty();
    }

    @Test
    void aLongFunctionIsFound(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("Planted.java");
        String source = "class Planted {\n    void fits() {}\n\n    void grows() {%s}\n}\n";
        Files.writeString(file, source.formatted("\n".repeat(LINES_MAX - 1)));
        assertThat(longFunctions(List.of(file))).isEmpty();
        Files.writeString(file, source.formatted("\n".repeat(LINES_MAX)));
        assertThat(longFunctions(List.of(file))).containsExactly("Planted.java:4 grows: 71 lines");
    }

    private static List<String> longFunctions(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager =
                compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(
                                    null,
                                    manager,
                                    null,
                                    List.of("-proc:none"),
                                    null,
                                    manager.getJavaFileObjectsFromPaths(files));
            Scanner scanner = new Scanner(Trees.instance(task).getSourcePositions());
            for (CompilationUnitTree file : task.parse()) {
                scanner.scan(file, file);
            }
            return scanner.tooLong;
        }
    }

    private static final class Scanner extends TreeScanner<Void, CompilationUnitTree> {
        private final List<String> tooLong = new ArrayList<>();
        private final SourcePositions positions;

        Scanner(SourcePositions positions) {
            this.positions = positions;
        }

        @Override
        public Void visitMethod(MethodTree method, CompilationUnitTree file) {
            LineMap lines = file.getLineMap();
            long start = lines.getLineNumber(positions.getStartPosition(file, method));
            long end = lines.getLineNumber(positions.getEndPosition(file, method));
            if (end - start + 1 > LINES_MAX) {
                tooLong.add(
                        Path.of(file.getSourceFile().getName()).getFileName()
                                + ":"
                                + start
                                + " "
                                + method.getName()
                                + ": "
                                + (end - start + 1)
                                + " lines");
            }
            return super.visitMethod(method, file);
        }
    }
}
