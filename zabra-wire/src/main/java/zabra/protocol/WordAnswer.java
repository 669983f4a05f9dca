package zabra.protocol;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a Zabra or ZooKeeper server has answered to {@code srvr}, {@code mntr} or {@code conf}.
 * Values that are missing or malformed are empty. Immutable.
 */
public final class WordAnswer {
    private static final Pattern LINE = Pattern.compile("(?m)^([\\w /.-]+?)(?::\\s|=|\\t)(.*)$");

    private final String text;
    private final Map<String, String> values = new LinkedHashMap<>();

    public WordAnswer(String text) {
        this.text = text;
        Matcher line = LINE.matcher(text);
        while (line.find()) {
            values.putIfAbsent(line.group(1), line.group(2).strip());
        }
    }

    /** The whole answer. */
    public String text() {
        return text;
    }

    /** Whether the server's configuration does not allow the word. */
    public boolean isRefused() {
        return text.contains("is not executed because it is not in the whitelist");
    }

    /** Whether the server says that it serves no clients. */
    public boolean isNotServing() {
        return text.contains("not currently serving requests");
    }

    /** The value in the first line with this key. */
    public String value(String key) {
        return values.getOrDefault(key, "");
    }

    /** The value as a number, without its fraction. */
    public OptionalLong number(String key) {
        String whole = value(key).replaceFirst("\\.\\d+$", "");
        return whole.matches("-?\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(whole))
                : OptionalLong.empty();
    }

    /** From {@code srvr}: leader, follower, observer, standalone or read-only. */
    public String mode() {
        return value("Mode");
    }

    /** From {@code srvr}: the last transaction that the server has applied. */
    public OptionalLong zxid() {
        String zxid = value("Zxid");
        return zxid.matches("0x\\p{XDigit}{1,16}")
                ? OptionalLong.of(Long.parseUnsignedLong(zxid.substring(2), 16))
                : OptionalLong.empty();
    }

    /** From {@code srvr}: the name of the build, such as {@code 3.9.5-zabra-1a2b3c4}. */
    public String build() {
        return value("Zookeeper version").replaceFirst(", built on.*", "");
    }
}
