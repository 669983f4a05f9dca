package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.conventions.bad.ReachesTooFar;

/** Which module may know which, and which library: the arrows of ARCHITECTURE.md. */
final class ModulesTest {
    /** What a module may use beside itself and {@code java.}, as package prefixes. */
    private static final Map<String, List<String>> ALLOWED =
            Map.ofEntries(
                    Map.entry(
                            "protocol",
                            List.of("javax.naming", "javax.net.ssl", "javax.security.auth.x500")),
                    Map.entry("console", List.of()),
                    Map.entry("json", List.of("zabra.protocol", "tools.jackson.core")),
                    Map.entry("consensus", List.of("zabra.protocol")),
                    Map.entry("tree", List.of("zabra.protocol", "javax.security.auth.x500")),
                    Map.entry("storage", List.of("zabra.protocol", "org.xerial.snappy")),
                    Map.entry(
                            "recovery",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage")),
                    Map.entry(
                            "peer",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage",
                                    "org.jctools",
                                    "org.slf4j")),
                    Map.entry(
                            "network",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage",
                                    "zabra.peer",
                                    "org.slf4j",
                                    "com.sun.management",
                                    "zabra.json",
                                    "io.netty",
                                    "com.sun.security.auth.module",
                                    "jdk.net",
                                    "javax.crypto",
                                    "javax.naming",
                                    "javax.net.ssl",
                                    "javax.security")),
                    Map.entry(
                            "admin",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.peer",
                                    "zabra.json")),
                    Map.entry(
                            "server",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage",
                                    "zabra.peer",
                                    "zabra.network",
                                    "org.slf4j",
                                    "ch.qos.logback",
                                    "zabra.json",
                                    "zabra.admin",
                                    "zabra.console",
                                    "javax.crypto",
                                    "javax.security.sasl",
                                    "io.prometheus",
                                    "com.sun.management",
                                    "javax.management")),
                    Map.entry(
                            "client",
                            List.of(
                                    "zabra.protocol",
                                    "javax.net",
                                    "javax.security",
                                    "org.ietf.jgss")),
                    Map.entry(
                            "testkit",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.client",
                                    "zabra.peer.port",
                                    "zabra.network",
                                    "zabra.server",
                                    "org.slf4j",
                                    "org.junit")),
                    Map.entry(
                            "bench",
                            List.of(
                                    "zabra.protocol",
                                    "zabra.client",
                                    "javax.security.sasl",
                                    "zabra.json",
                                    "org.HdrHistogram",
                                    "javax.net.ssl")),
                    Map.entry(
                            "simulator",
                            List.of(
                                    "zabra.bench.canary",
                                    "zabra.client",
                                    "zabra.recovery",
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage",
                                    "zabra.peer")),
                    Map.entry(
                            "tools",
                            List.of(
                                    "zabra.recovery",
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage",
                                    "zabra.peer",
                                    "zabra.json",
                                    "zabra.network",
                                    "zabra.admin",
                                    "zabra.server",
                                    "zabra.client",
                                    "zabra.bench",
                                    "software.amazon.awssdk",
                                    "org.bouncycastle",
                                    "com.exceptionfactory.jagged",
                                    "com.github.difflib",
                                    "javax.security.auth.x500",
                                    "javax.crypto.spec",
                                    "javax.net.ssl")),
                    Map.entry(
                            "cli",
                            List.of(
                                    "zabra.tools",
                                    "zabra.recovery",
                                    "zabra.protocol",
                                    "zabra.consensus",
                                    "zabra.tree",
                                    "zabra.storage",
                                    "zabra.peer",
                                    "zabra.network",
                                    "zabra.admin",
                                    "zabra.server",
                                    "zabra.client",
                                    "zabra.bench",
                                    "zabra.simulator",
                                    "zabra.json",
                                    "org.HdrHistogram",
                                    "javax.net.ssl",
                                    "org.slf4j",
                                    "ch.qos.logback",
                                    "com.sun.management",
                                    "org.jline",
                                    "picocli")));

    /** The class files' language, and the JDK beyond {@code java.} that a class may mention. */
    private static final Set<String> LANGUAGE = Set.of("java", "[");

    @Test
    void aModuleKnowsOnlyWhatItMay() {
        assertThat(violations(Zabra.classes()))
                .as("dependencies that the table in ModulesTest does not allow")
                .isEmpty();
    }

    @Test
    void everyModuleHasItsRule() {
        assertThat(Zabra.classes().stream().map(Zabra::module).distinct())
                .as("modules (second part of the package) with classes")
                .isSubsetOf(ALLOWED.keySet());
    }

    @Test
    void aForbiddenArrowIsFound() {
        JavaClasses planted = new ClassFileImporter().importClasses(ReachesTooFar.class);
        assertThat(violations(planted, type -> "protocol")).isNotEmpty();
    }

    private static List<String> violations(JavaClasses classes) {
        return violations(classes, Zabra::module);
    }

    private static List<String> violations(
            JavaClasses classes, Function<JavaClass, String> moduleOf) {
        return classes.stream()
                .flatMap(type -> forbidden(type, moduleOf.apply(type)))
                .sorted()
                .distinct()
                .toList();
    }

    private static Stream<String> forbidden(JavaClass type, String module) {
        List<String> allowed = ALLOWED.getOrDefault(module, List.of());
        return type.getDirectDependenciesFromSelf().stream()
                .filter(dependency -> !isAllowed(dependency, module, allowed))
                .map(d ->
                        type.getName()
                                + " uses "
                                + d.getTargetClass().getBaseComponentType().getName());
    }

    private static boolean isAllowed(Dependency dependency, String module, List<String> allowed) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        String name = target.getPackageName();
        return target.isPrimitive()
                || LANGUAGE.contains(name.split("\\.", 2)[0])
                || isIn(name, "org.jspecify")
                || isIn(name, Zabra.ROOT + module)
                || allowed.stream().anyMatch(prefix -> isIn(name, prefix));
    }

    private static boolean isIn(String name, String prefix) {
        return name.equals(prefix) || name.startsWith(prefix + ".");
    }
}
