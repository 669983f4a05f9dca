package zabra.tools.s3;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;

/**
 * Loads AWS's SDK from {@code lib/s3}, which is not on the class path. So a server never opens it,
 * and another version in a user's {@code CLASSPATH} does not mix with it.
 */
final class SdkLoader extends URLClassLoader {
    private static final String PACKAGE = "zabra.tools.s3.sdk.";

    private static Bucket.Opener loaded;

    private SdkLoader(URL... jars) {
        super(jars, SdkLoader.class.getClassLoader());
    }

    /** Without that directory, as in a Maven project, it takes the SDK from the class path. */
    static synchronized Bucket.Opener opener() throws IOException {
        if (loaded == null) {
            URL tools = SdkLoader.class.getProtectionDomain().getCodeSource().getLocation();
            try {
                Path own = Path.of(tools.toURI());
                Path jar = own.resolveSibling("s3/aws-sdk.jar");
                ClassLoader loader =
                        Files.isRegularFile(own) && Files.exists(jar)
                                ? new SdkLoader(jar.toUri().toURL(), tools)
                                : SdkLoader.class.getClassLoader();
                loaded =
                        loader.loadClass(PACKAGE + "SdkOpener")
                                .asSubclass(Bucket.Opener.class)
                                .getConstructor()
                                .newInstance();
            } catch (ReflectiveOperationException | LinkageError | URISyntaxException e) {
                throw new IOException(
                        "S3 needs lib/s3/aws-sdk.jar, which is missing or damaged. Install Zabra"
                                + " again",
                        e);
            }
        }
        return loaded;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PACKAGE) && !name.startsWith("software.amazon.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? findClass(name) : known;
        }
    }

    /**
     * The SDK loads the classes that its resources name, so those of another version must stay out.
     */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResources(name);
    }
}
