package zabra.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test of JUnit 5 or 6 new servers. A test, and its {@code BeforeEach} and {@code
 * AfterEach} methods, can take two kinds of parameters: the {@link TestEnsemble}, and connected
 * {@link zabra.client.ZabraClient}s with a session each. All are closed after the test.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(ZabraExtension.class)
public @interface WithZabra {
    /** The number of servers, from 1 to 7. */
    int servers() default 1;

    /** Lines of {@code zoo.cfg}, such as {@code "enforceQuota=true"}. */
    String[] settings() default {};
}
