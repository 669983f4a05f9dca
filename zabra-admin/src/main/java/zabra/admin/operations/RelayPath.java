package zabra.admin.operations;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.admin.reports.AccessReports;

/**
 * The paths with which a client asks another member through its own server. Commands send only
 * {@link #ANY}. Those of release 0.9.0 also send the other two forms.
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

    /** The path that passes a call on to a member. */
    public static String of(long sid, Call<?> call) {
        return ANY.relayed + sid + call.path();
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
