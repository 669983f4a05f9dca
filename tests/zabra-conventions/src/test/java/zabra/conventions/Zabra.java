package zabra.conventions;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;

/** The compiled classes that ship, and which module each belongs to. */
final class Zabra {
    static final String ROOT = "zabra.";

    private static final Set<String> NOT_SHIPPED = Set.of("conventions", "fixtures");

    /** Reading them takes seconds. */
    private static final JavaClasses CLASSES = read();

    private Zabra() {}

    /** All classes of the modules that ship; never without any. */
    static JavaClasses classes() {
        return CLASSES;
    }

    private static JavaClasses read() {
        JavaClasses classes =
                new ClassFileImporter()
                        .withImportOption(location -> !location.contains("/test-classes/"))
                        .importPackages("zabra")
                        .that(
                                DescribedPredicate.describe(
                                        "ship", type -> !NOT_SHIPPED.contains(module(type))));
        if (classes.stream().noneMatch(type -> module(type).equals("protocol"))) {
            throw new IllegalStateException("found no classes of zabra-protocol to look at");
        }
        return classes;
    }

    /** The second part of the package name, which is the module's name after {@code zabra-}. */
    static String module(JavaClass type) {
        String[] parts = type.getPackageName().split("\\.", 3);
        return parts.length > 1 ? parts[1] : "";
    }

    /** The name of the top-level class that is or contains this class. */
    static String outerName(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }
}
