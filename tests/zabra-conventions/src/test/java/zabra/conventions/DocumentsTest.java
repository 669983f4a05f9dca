package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Documents point at what exists, and the repository stands alone. */
final class DocumentsTest {
    private static final Pattern FENCE = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?<![\\w/.-])((?:bin|dev)/[\\w.-]+)");
    private static final Pattern SOURCE_FILE =
            Pattern.compile("`((?:zabra-[a-z]+|tests|bin|dev|docs|\\.ci)/[\\w./-]+)`");

    private static final Pattern CLASS = Pattern.compile("`(zabra(?:\\.[a-z]\\w*)+\\.[A-Z]\\w*)`");
    private static final Pattern TEST = Pattern.compile("`(\\w+Test)(?:\\.(\\w+))?`");

    /** Places outside the repository, in two parts so that this file does not name them either. */
    private static final List<String> FOREIGN =
            List.of(
                    "/wo" + "rk/",
                    "/fa" + "rm/",
                    "/tmp/" + "w/",
                    "../sha" + "red",
                    "repo.maven." + "apache.org",
                    "repo1." + "maven.org",
                    "registry-1." + "docker.io");

    /**
     * The pages and headings that the last release names, without ".md". Their links must keep
     * working.
     */
    private static final String RELEASED =
            """
            README access access#certificates-without-a-subject access#clients-with-a-digest-login
            access#older-servers access#pods-and-proxies-need-logins adoption backup benchmarks
            chart chart-values clickhouse client commands configuration console decisions/README
            divergence divergence#what-monitors-notice embedding failover findings formats images
            install internals/bounds internals/recovery-rules internals/releasing
            internals/scenarios internals/simulation internals/storage internals/zab kubernetes
            limits load load#limits logins#users-with-passwords machine#the-aot-cache members
            members#without-reconfiguration metrics migration migration#out-of-hbase-nifi-or-solr
            monitoring operations operations#restart-all-servers recovery recovery#a-lost-log
            recovery#a-server-was-left-out recovery#access-rules recovery#damaged-files
            recovery#go-back recovery#saved-copies recovery#the-quorum-is-lost-for-good reload
            reload#users-and-passwords reload#without-a-command rights rights#administrators s3
            security security#admit-only-listed-servers security#renewal
            security#replace-the-authority semantics shell status status#accept-a-finding
            status#backups status#changed-files status#may-a-server-stop
            status#what-healthy-predicts testing upgrading
            """;

    private final Repository repository = Repository.ofWorkingDirectory();

    @Test
    void everyRelativeLinkLeadsSomewhere() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path document : repository.files(".md")) {
            String prose = FENCE.matcher(Files.readString(document)).replaceAll("");
            Matcher link = LINK.matcher(prose);
            while (link.find()) {
                String target = link.group(1);
                if (!target.contains("://") && !target.startsWith("mailto:")) {
                    check(document, target, broken);
                }
            }
        }
        assertThat(broken).as("links that lead nowhere").isEmpty();
    }

    @Test
    void everyReleasedLinkLeadsSomewhere() throws IOException {
        Path index = repository.root().resolve("docs/README.md");
        List<String> broken = new ArrayList<>();
        for (String link : RELEASED.strip().split("\\s+", -1)) {
            check(index, link.replaceFirst("^[^#]+", "$0.md"), broken);
        }
        assertThat(broken).as("released links that lead nowhere").isEmpty();
    }

    @Test
    void everyNamedFileAndCommandExists() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path document : repository.files(".md")) {
            String text = Files.readString(document);
            Stream.concat(
                            COMMAND.matcher(text).results().map(found -> found.group(1)),
                            SOURCE_FILE.matcher(text).results().map(found -> found.group(1)))
                    .distinct()
                    .filter(name -> !Files.exists(repository.root().resolve(name)))
                    .forEach(name -> missing.add(repository.name(document) + ": " + name));
        }
        assertThat(missing).as("files that documents name but nobody has").isEmpty();
    }

    @Test
    void everyNamedTestExists() throws IOException {
        // Classes in different modules can have the same name.
        Map<String, String> tests = new TreeMap<>();
        for (Path source : repository.files("Test.java")) {
            String name = source.getFileName().toString().replace(".java", "");
            tests.merge(name, Files.readString(source), String::concat);
        }
        List<String> missing = new ArrayList<>();
        for (Path document : repository.files(".md")) {
            Matcher named = TEST.matcher(Files.readString(document));
            while (named.find()) {
                String source = tests.get(named.group(1));
                String method = named.group(2);
                if (source == null
                        || (method != null && !source.contains("void " + method + "("))) {
                    missing.add(repository.name(document) + ": " + named.group());
                }
            }
        }
        assertThat(missing).as("tests that documents name but nobody has").isEmpty();
    }

    @Test
    void everyNamedClassExists() throws IOException {
        Set<String> classes = new HashSet<>();
        for (Path source : repository.files(".java")) {
            classes.add(
                    repository
                            .name(source)
                            .replaceFirst(".*/java/", "")
                            .replaceFirst("\\.java$", "")
                            .replace('/', '.'));
        }
        List<String> missing = new ArrayList<>();
        for (Path document : repository.files(".md")) {
            CLASS.matcher(Files.readString(document))
                    .results()
                    .map(found -> found.group(1))
                    .filter(name -> !classes.contains(name))
                    .forEach(name -> missing.add(repository.name(document) + ": " + name));
        }
        assertThat(missing).as("classes that documents name but nobody has").isEmpty();
    }

    @Test
    void commandsAreExecutable() throws IOException {
        List<String> plain =
                Stream.of("bin", "dev", ".ci")
                        .flatMap(each -> list(repository.root().resolve(each)))
                        .filter(file -> !Files.isDirectory(file) && !Files.isExecutable(file))
                        .map(repository::name)
                        .toList();
        assertThat(plain).as("commands without the executable bit").isEmpty();
    }

    @Test
    void theRepositoryStandsAlone() throws IOException {
        List<String> foreign = new ArrayList<>();
        for (Path file : repository.files("")) {
            // Every byte is a character here: binary fixtures are looked at, too.
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            // The Maven wrapper must say where it downloads Maven.
            String checked =
                    file.endsWith("maven-wrapper.properties")
                            ? text.replaceFirst(
                                    "(?m)^distributionUrl=https://repo\\.maven\\.apache\\.org/", "")
                            : text;
            FOREIGN.stream()
                    .filter(checked::contains)
                    .forEach(word -> foreign.add(repository.name(file) + " names " + word));
        }
        assertThat(foreign).isEmpty();
    }

    private void check(Path document, String target, List<String> broken) throws IOException {
        String[] parts = target.split("#", 2);
        Path file = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]).normalize();
        String complaint = repository.name(document) + ": " + target;
        if (!Files.exists(file) || !file.startsWith(repository.root())) {
            broken.add(complaint);
        } else if (parts.length > 1 && file.toString().endsWith(".md")) {
            boolean found =
                    Files.readAllLines(file).stream()
                            .filter(line -> line.startsWith("#"))
                            .anyMatch(line -> anchor(line).equals(parts[1]));
            if (!found) {
                broken.add(complaint + " (no such heading)");
            }
        }
    }

    /** The anchor that a heading gets where Markdown is shown as a page. */
    private static String anchor(String heading) {
        return heading.replaceFirst("^#+\\s*", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    private static Stream<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(directory.toString(), e);
        }
    }
}
