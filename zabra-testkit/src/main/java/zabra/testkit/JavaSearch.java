package zabra.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Java that can run the server. */
final class JavaSearch {
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d{1,4})");
    private static final List<String> DIRECTORIES =
            List.of(
                    "/usr/lib/jvm",
                    "/usr/java",
                    "/opt/java",
                    "/Library/Java/JavaVirtualMachines",
                    ".jdks",
                    ".gradle/jdks",
                    ".sdkman/candidates/java");

    /** Where installers put their JDKs on Windows, below {@code %ProgramFiles%}. */
    private static final List<String> WINDOWS_DIRECTORIES =
            List.of("Java", "Eclipse Adoptium", "Microsoft", "Amazon Corretto", "Zulu", "BellSoft");

    private JavaSearch() {}

    static Path find() throws IOException {
        String chosen = System.getProperty("zabra.java.home", System.getenv("ZABRA_JAVA_HOME"));
        return firstSuitable(
                chosen == null || chosen.isEmpty()
                        ? usualHomes(System.getenv())
                        : home(chosen).stream().toList());
    }

    /** On Windows, a variable often has quotes, or other characters that no path may have. */
    private static Optional<Path> home(String value) {
        try {
            return Optional.of(Path.of(value.replaceFirst("^\"(.*)\"$", "$1")));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    static List<Path> usualHomes(Map<String, String> variables) throws IOException {
        List<Path> homes = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        List<Path> directories = new ArrayList<>();
        DIRECTORIES.forEach(
                name -> directories.add(Path.of(System.getProperty("user.home")).resolve(name)));
        new TreeMap<>(variables)
                .forEach((name, value) -> {
                    if (name.matches("JAVA\\w*_HOME\\w*")) {
                        home(value).ifPresent(homes::add);
                    } else if (name.equalsIgnoreCase("ProgramFiles")) {
                        WINDOWS_DIRECTORIES.forEach(each -> directories.add(Path.of(value, each)));
                    }
                });
        for (Path directory : directories) {
            if (Files.isDirectory(directory) && Files.isReadable(directory)) {
                try (Stream<Path> found = Files.list(directory)) {
                    found.sorted().forEach(homes::add);
                }
            }
        }
        return homes;
    }

    /** The command {@code java} of the first home that is new enough. */
    static Path firstSuitable(List<Path> homes) throws IOException {
        for (Path each : homes) {
            Path home =
                    Files.isDirectory(each.resolve("Contents/Home"))
                            ? each.resolve("Contents/Home")
                            : each;
            Path release = home.resolve("release");
            Matcher version =
                    VERSION.matcher(Files.isReadable(release) ? Files.readString(release) : "");
            if (version.find() && Integer.parseInt(version.group(1)) >= Host.JAVA_MIN) {
                Path windows = home.resolve("bin/java.exe");
                return Files.exists(windows) ? windows : home.resolve("bin/java");
            }
        }
        throw new IllegalStateException(
                "Zabra's test servers need Java "
                        + Host.JAVA_MIN
                        + " or newer, and there is none in "
                        + homes
                        + ". Install one, and set the variable ZABRA_JAVA_HOME or the property"
                        + " zabra.java.home to its directory. The tests can stay on their Java.");
    }
}
