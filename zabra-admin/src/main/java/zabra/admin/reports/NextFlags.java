package zabra.admin.reports;

import java.util.List;

/**
 * What a server's next process would get from its environment files. A server runs no shell, so
 * {@code zabra check} tells it. The values may be secrets.
 *
 * @param files the checksums of the environment files that the check has read
 * @param properties the system properties, as {@code NAME=VALUE}
 * @param variables the environment variables that set keys, in the same form
 * @param untried the JVM flags whose effect no trial shows
 */
public record NextFlags(
        List<String> files, List<String> properties, List<String> variables, List<String> untried) {

    /** A check that has found a blocking problem sends this, and so withdraws earlier flags. */
    public static final NextFlags NONE = new NextFlags(List.of(), List.of(), List.of(), List.of());

    /** Without the secrets. */
    @Override
    public String toString() {
        return "NextFlags" + files;
    }
}
