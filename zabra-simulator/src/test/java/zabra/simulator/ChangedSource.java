package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.tools.ToolProvider;

/** Plants a bug in copies of source files, so that shipped code needs no hook for it. */
public final class ChangedSource {
    private final Map<Path, String> sources = new LinkedHashMap<>();
    private Path current;

    public ChangedSource(Path original) throws IOException {
        in(original);
    }

    /** The next replacements are in this file. */
    public ChangedSource in(Path original) throws IOException {
        current = original;
        sources.putIfAbsent(original, Files.readString(original));
        return this;
    }

    public ChangedSource replace(String right, String wrong) {
        assertThat(sources.get(current)).containsOnlyOnce(right);
        sources.put(current, sources.get(current).replace(right, wrong));
        return this;
    }

    /**
     * Compiles the copies into the directory, loads all classes again, and runs the search.
     *
     * @param arguments of its only constructor. They must be of the JDK's classes
     */
    public String run(Class<? extends Supplier<String>> search, Path directory, Object... arguments)
            throws IOException, ReflectiveOperationException {
        compile(directory);
        List<URL> classPath = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (var loader =
                new URLClassLoader(
                        classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object loaded =
                    loader.loadClass(search.getName()).getConstructors()[0].newInstance(arguments);
            return ((Supplier<?>) loaded).get().toString();
        }
    }

    private void compile(Path directory) throws IOException {
        List<String> line = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        for (Map.Entry<Path, String> source : sources.entrySet()) {
            Path copy = directory.resolve(source.getKey().getFileName());
            line.add(Files.writeString(copy, source.getValue()).toString());
        }
        String[] arguments = line.toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }
}
