package zabra.tools.library;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Loads a library from a directory in {@code lib}, which is not on the class path. So a server
 * never opens the library, and another version in a user's {@code CLASSPATH} does not mix with it.
 */
public final class LibraryLoader extends URLClassLoader {
    private static final Map<String, Object> LOADED = new HashMap<>();

    /** The beginnings of the names of the classes that this loader defines itself. */
    private final List<String> own;

    private LibraryLoader(List<String> own, URL... jars) {
        super(jars, LibraryLoader.class.getClassLoader());
        this.own = own;
    }

    /**
     * Returns the one instance of an adapter. Without the jar, as in a Maven project, it takes the
     * library from the class path.
     *
     * @param adapter the name of a class. Only its package may use the library
     * @param jar the library's file in {@code lib}
     * @param library the package that contains the library's packages
     */
    public static synchronized <T> T load(Class<T> type, String adapter, String jar, String library)
            throws IOException {
        Object instance = LOADED.get(adapter);
        if (instance == null) {
            URL tools = LibraryLoader.class.getProtectionDomain().getCodeSource().getLocation();
            List<String> own = List.of(adapter.replaceFirst("\\w+$", ""), library + ".");
            try {
                Path place = Path.of(tools.toURI());
                Path file = place.resolveSibling(jar);
                ClassLoader loader =
                        Files.isRegularFile(place) && Files.exists(file)
                                ? new LibraryLoader(own, file.toUri().toURL(), tools)
                                : LibraryLoader.class.getClassLoader();
                instance = loader.loadClass(adapter).getConstructor().newInstance();
            } catch (ReflectiveOperationException | LinkageError | URISyntaxException e) {
                throw new IOException(
                        "lib/" + jar + " is missing or damaged. Install Zabra again", e);
            }
            LOADED.put(adapter, instance);
        }
        return type.cast(instance);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (own.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? findClass(name) : known;
        }
    }

    /**
     * AWS's SDK loads the classes that its resources name, so those of another version must stay
     * out.
     */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResources(name);
    }
}
