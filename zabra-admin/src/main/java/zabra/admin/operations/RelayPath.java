package zabra.admin.operations;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.admin.reports.AccessReports;
import zabra.protocol.Paths;

/**
 * The paths with which a client asks another member through its own server. Release 0.4.0 has only
 * the first two forms.
 */
public enum RelayPath {
    /** Every failure is NoNode. */
    FACTS("/facts", "/facts/"),

    /** A failure is the field {@link #FAILURE}. */
    ACCESS(AccessReports.PATH, AccessReports.PATH + "/member/"),

    /** The data is an {@link Envelope}. */
    ANY("", "/member/");

    public static final String FAILURE = "failure";

    private static final Pattern SERVER = Pattern.compile("(\\d{1,18})(/.*|)", Pattern.DOTALL);

    /** The member that a path names, and the path of the call there. */
    public record Target(RelayPath form, long sid, String path) {}

    private final String direct;
    private final String relayed;

    RelayPath(String direct, String relayed) {
        this.direct = direct;
        this.relayed = relayed;
    }

    /** The oldest form that can carry this call. */
    public static RelayPath of(Call<?> call) {
        return Stream.of(FACTS, ACCESS)
                .filter(form -> Paths.isIn(call.path(), form.direct))
                .findFirst()
                .orElse(ANY);
    }

    public String path(long sid, Call<?> call) {
        return relayed + sid + call.path().substring(direct.length());
    }

    /** Empty for a path that names no member. */
    public static Optional<Target> parse(String path) {
        for (RelayPath form : values()) {
            Matcher parts =
                    SERVER.matcher(
                            path.startsWith(form.relayed)
                                    ? path.substring(form.relayed.length())
                                    : "");
            if (parts.matches()) {
                return Optional.of(
                        new Target(
                                form,
                                Long.parseLong(parts.group(1)),
                                form.direct + parts.group(2)));
            }
        }
        return Optional.empty();
    }
}
