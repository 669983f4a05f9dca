package zabra.cli.launcher;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import zabra.tools.aot.JarStamp;

/**
 * Keeps a process from running the classes of other jars. For a server it does not matter which
 * script or flag has chosen the cache. The JVM uses a cache only for its own class loaders. So a
 * new class loader reads the jars, and the process begins again there.
 */
public final class StaleCache {
    /** The system property that names a cache of other jars, which this process does not use. */
    static final String PROPERTY = "zabra.aot.stale";

    /** Names the cache of a command. A system property is faster to read than the JVM's flags. */
    static final String OF_COMMAND = "zabra.aot.commands";

    private StaleCache() {}

    /** Returns false at once if the JVM has the right classes. Otherwise it runs the main class. */
    public static boolean ranWithout(Class<?> main, String[] args) {
        boolean isServer = args.length > 0 && List.of("server", "dev").contains(args[0]);
        String chosen =
                isServer
                        ? chosenCache(ManagementFactory.getRuntimeMXBean().getInputArguments())
                        : System.getProperty(OF_COMMAND);
        if (chosen == null || !ClassLoader.getSystemClassLoader().equals(main.getClassLoader())) {
            return false;
        }
        // Without a flag, checks the JDK's archive, because an image links that file to its cache.
        Path cache =
                chosen.isEmpty()
                        ? Path.of(System.getProperty("java.home"), "lib/server/classes.jsa")
                        : Path.of(chosen);
        List<File> classPath = JarStamp.classPath();
        // Compares the jars before it asks whether the JVM uses a cache. So a training, which has
        // no cache yet, also runs the comparison and puts its classes into the cache.
        if ((chosen.isEmpty() && !Files.exists(cache))
                || !JarStamp.isOfOtherJars(cache, !chosen.isEmpty(), classPath)
                || !System.getProperty("java.vm.info").contains("sharing")) {
            return false;
        }
        System.setProperty(PROPERTY, cache.toString());
        System.err.println(
                "zabra: " + cache + " was made from other jars, so Zabra starts without it");
        run(main.getName(), args, classPath);
        return true;
    }

    /** The last flag counts. Of two archives in one flag, the second has the application. */
    static String chosenCache(List<String> flags) {
        String chosen = "";
        for (String flag : flags) {
            // The lines of a file that -XX:Flags names have no prefix.
            String option = flag.startsWith("-XX:") ? flag.substring("-XX:".length()) : flag;
            if (option.startsWith("SharedArchiveFile=") || option.startsWith("AOTCache=")) {
                String files = option.substring(option.indexOf('=') + 1);
                chosen = files.substring(files.lastIndexOf(File.pathSeparatorChar) + 1);
            }
        }
        return chosen;
    }

    private static void run(String main, String[] args, List<File> classPath) {
        try {
            URL[] urls = new URL[classPath.size()];
            for (int i = 0; i < urls.length; i++) {
                urls[i] = classPath.get(i).getAbsoluteFile().toURI().toURL();
            }
            ClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(main).getMethod("main", String[].class).invoke(null, (Object) args);
        } catch (MalformedURLException | ReflectiveOperationException e) {
            throw new IllegalStateException("the start without the cache has failed", e);
        }
    }
}
