package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs that use the public API of a release still compile and link. For a new release, run
 * {@link #main} with the names of its public types, and store the output in released-api.txt. For
 * the server, keep only the members that docs/embedding.md shows.
 */
final class ReleasedApiTest {
    /** Marks a member whose addition breaks implementations or switches. */
    private static final String CLOSED = "! ";

    private static final Pattern TYPE = Pattern.compile("zabra(\\.[a-z]+)+\\.[A-Z][\\w$]*");

    @Test
    void theReleasedSignaturesAreUnchanged() throws Exception {
        for (String type : pinned()) {
            List<String> released = type.lines().toList();
            assertThat(breaks(released, describe(Class.forName(released.getFirst()))))
                    .as(released.getFirst())
                    .isEmpty();
        }
    }

    private List<String> pinned() throws Exception {
        return List.of(
                Files.readString(Path.of(getClass().getResource("released-api.txt").toURI()))
                        .strip()
                        .split("\n\n", -1));
    }

    @Test
    void everyTypeInAReleasedSignatureIsPinned() throws Exception {
        Set<String> named = new TreeSet<>();
        pinned().forEach(type ->
                TYPE.matcher(type).results().forEach(name -> named.add(name.group())));
        pinned().forEach(type -> named.remove(type.lines().findFirst().orElseThrow()));
        assertThat(named).isEmpty();
    }

    @Test
    void theManualShowsEachPinnedTypeOfTheServer() throws Exception {
        String manual =
                Files.readString(
                        Repository.ofWorkingDirectory().root().resolve("docs/embedding.md"));
        assertThat(pinned())
                .map(type -> type.lines().findFirst().orElseThrow())
                .filteredOn(name -> !name.matches("zabra\\.(client|testkit|protocol)\\..*"))
                .map(name -> name.substring(name.lastIndexOf('.') + 1).replace('$', '.'))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(manual).containsPattern("[`.]" + name + "`"));
    }

    @Test
    void findsRemovedMembersAndNewAbstractOnes() {
        assertThat(breaks(List.of("kept", "removed"), List.of("kept", "added")))
                .containsExactly("removed");
        assertThat(breaks(List.of(), describe(Runnable.class)))
                .containsExactly("! public abstract void run()");
    }

    private static List<String> breaks(List<String> released, List<String> now) {
        return Stream.concat(
                        released.stream().filter(line -> !now.contains(line)),
                        now.stream()
                                .filter(line ->
                                        line.startsWith(CLOSED) && !released.contains(line)))
                .toList();
    }

    private static List<String> describe(Class<?> type) {
        List<String> lines = new ArrayList<>(List.of(type.toGenericString()));
        Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()),
                        Stream.of(type.getGenericInterfaces()))
                .forEach(parent -> lines.add("is " + parent.getTypeName()));
        Stream.of(type.getConstructors()).map(Constructor::toGenericString).forEach(lines::add);
        for (Field field : type.getFields()) {
            lines.add((field.isEnumConstant() ? CLOSED : "") + field.toGenericString());
        }
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass() == type) {
                lines.add(
                        (Modifier.isAbstract(method.getModifiers()) ? CLOSED : "")
                                + method.toGenericString());
            }
        }
        if (type.isSealed()) {
            lines.add(
                    "permits "
                            + Stream.of(type.getPermittedSubclasses())
                                    .map(Class::getName)
                                    .sorted()
                                    .toList());
        }
        if (type.isRecord()) {
            lines.add("components " + List.of(type.getRecordComponents()));
        }
        return Stream.concat(
                        Stream.of(type.getName()),
                        lines.stream().map(line -> line.replace(type.getName() + ".", "")).sorted())
                .toList();
    }

    public static void main(String[] names) throws ClassNotFoundException {
        for (String name : names) {
            System.out.println(String.join("\n", describe(Class.forName(name))) + "\n");
        }
    }
}
