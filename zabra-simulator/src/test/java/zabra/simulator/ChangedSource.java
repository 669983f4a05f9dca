package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.tools.ToolProvider;

/** Plants a bug in a copy of a source file, so that shipped code needs no hook for it. */
final class ChangedSource {
    private final Path original;
    private String source;

    ChangedSource(Path original) throws IOException {
        this.original = original;
        this.source = Files.readString(original);
    }

    ChangedSource replace(String right, String wrong) {
        assertThat(source).containsOnlyOnce(right);
        source = source.replace(right, wrong);
        return this;
    }

    /** Compiles the copy into the directory, loads all classes again, and runs the search. */
    String run(Class<? extends Supplier<String>> search, Path directory)
            throws IOException, ReflectiveOperationException {
        Path changed = Files.writeString(directory.resolve(original.getFileName()), source);
        String[] arguments = {"-proc:none", "-d", directory.toString(), changed.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

        List<URL> classPath = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (var loader =
                new URLClassLoader(
                        classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object loaded = loader.loadClass(search.getName()).getConstructor().newInstance();
            return ((Supplier<?>) loaded).get().toString();
        }
    }
}
