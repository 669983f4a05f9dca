package zabra.admin.reports;

import java.util.List;
import java.util.Optional;

/**
 * What a server's next process would get from its environment files. A server runs no shell, so
 * {@code zabra check} tells it. The values may be secrets.
 *
 * @param files the checksums of the environment files that the check has read
 * @param properties the system properties, as {@code NAME=VALUE}
 * @param variables the environment variables that set keys or name the JVM's files, in the same
 *     form
 * @param untried the JVM flags whose effect no trial shows
 * @param result empty in the report of an older check
 */
public record NextFlags(
        List<String> files,
        List<String> properties,
        List<String> variables,
        List<String> untried,
        Optional<Result> result) {

    /** A check that has found a blocking problem sends this, and so withdraws earlier flags. */
    public static final NextFlags NONE = new NextFlags(List.of(), List.of(), List.of(), List.of());

    /**
     * What a check has found on the server's machine.
     *
     * @param config the absolute path of the checked zoo.cfg
     * @param blockers the ids of the blocking findings; empty if the check has passed
     */
    public record Result(String config, List<String> blockers) {}

    public NextFlags(
            List<String> files,
            List<String> properties,
            List<String> variables,
            List<String> untried) {
        this(files, properties, variables, untried, Optional.empty());
    }

    public NextFlags with(Result found) {
        return new NextFlags(files, properties, variables, untried, Optional.of(found));
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "NextFlags" + files;
    }
}
