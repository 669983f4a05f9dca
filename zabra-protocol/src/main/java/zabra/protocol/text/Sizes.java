package zabra.protocol.text;

import java.util.Locale;

/** Writes numbers of bytes, such as {@code 1.5 MiB}. */
public final class Sizes {
    private Sizes() {}

    public static String text(long bytes) {
        return text((double) bytes);
    }

    public static String text(double bytes) {
        int unit = Math.clamp((int) (Math.log(bytes) / Math.log(1024)), 0, 3);
        return unit == 0
                ? Math.round(bytes) + " B"
                : String.format(
                        Locale.ROOT,
                        "%.1f %ciB",
                        bytes / Math.pow(1024, unit),
                        "KMG".charAt(unit - 1));
    }
}
