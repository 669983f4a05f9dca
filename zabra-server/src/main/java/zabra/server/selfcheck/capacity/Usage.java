package zabra.server.selfcheck.capacity;

import java.util.Locale;
import java.util.Optional;
import zabra.admin.reports.Reports;
import zabra.protocol.Printable;
import zabra.protocol.text.DurationText;
import zabra.protocol.text.Sizes;
import zabra.server.telemetry.status.CapacityWarning;

/**
 * How much of a limit one znode, session, directory or certificate uses.
 *
 * @param subject a very long one is cut
 * @param limit 0 if it could not be measured, which counts as full
 * @param isPublic whether the warning for everybody names the subject
 */
public record Usage(CapacityKind kind, String subject, long used, long limit, boolean isPublic) {
    public static final double WARNING_SHARE = 0.8;

    /** Reports have so many subjects of each kind. */
    static final int LISTED_MAX = 5;

    /** Each of these clients needs somebody to act. */
    static final int CLIENTS_LISTED_MAX = 100;

    private static final int SUBJECT_CHARS_MAX = 1000;

    public Usage {
        if (subject.length() > SUBJECT_CHARS_MAX) {
            subject = subject.substring(0, SUBJECT_CHARS_MAX) + "...";
        }
    }

    Usage(CapacityKind kind, String subject, long used, long limit) {
        this(kind, subject, used, limit, false);
    }

    Usage namedForAll() {
        return new Usage(kind, subject, used, limit, true);
    }

    static String session(long sessionId) {
        return "0x" + Long.toHexString(sessionId);
    }

    public double share() {
        return limit == 0 ? 1 : (double) used / limit;
    }

    public boolean isWarning() {
        return share() >= WARNING_SHARE;
    }

    /** One sentence that names the subject. Control characters are escaped. */
    public String message() {
        return sentence(kind.named.formatted(Printable.line(subject)));
    }

    private String sentence(String start) {
        if (limit == 0) {
            return start + " cannot be measured.";
        }
        if (kind.measuresTime() && (used == 0 || used >= limit)) {
            return start + (used == 0 ? " needs no renewal yet." : " has expired.");
        }
        Object amount =
                kind.measuresTime()
                        ? DurationText.words((limit - used) * 1000)
                        : (long) (100.0 * used / limit);
        String sizes =
                kind == CapacityKind.DISK
                        ? ": " + Sizes.text(used) + " of " + Sizes.text(limit)
                        : "";
        return start + " " + String.format(Locale.ROOT, kind.predicate, amount) + sizes + ".";
    }

    CapacityWarning forAll() {
        return new CapacityWarning(
                kind.id,
                share(),
                isPublic ? message() : sentence(kind.unnamed),
                kind.advice(),
                kind.isReplicated());
    }

    Reports.Usage row() {
        return new Reports.Usage(
                kind.id,
                Optional.of(subject),
                Optional.of(used),
                Optional.of(limit),
                Optional.of(kind.unit),
                share(),
                isWarning(),
                message(),
                kind.advice(),
                kind.isReplicated());
    }
}
