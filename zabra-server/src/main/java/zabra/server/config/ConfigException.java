package zabra.server.config;

import java.util.ArrayList;
import java.util.List;

/** An invalid configuration. It lists all errors that were found. */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1;

    /** What the first mistake is about. */
    public enum Kind {
        /** A key, a server line, or the file that has them. */
        SETTING,
        MYID_MISSING,
        MYID_WRONG
    }

    private final Kind kind;
    private final List<String> mistakes;
    private final String advice;
    private final String place;

    public ConfigException(List<String> mistakes) {
        this(mistakes, "");
    }

    /**
     * @param advice how to start anyway; empty if that is impossible
     */
    public ConfigException(List<String> mistakes, String advice) {
        this(Kind.SETTING, mistakes, advice, "");
    }

    /**
     * @param place for {@link #place}; empty to take the first mistake without its value
     */
    ConfigException(Kind kind, List<String> mistakes, String advice, String place) {
        super(String.join("\n", with(mistakes, advice)));
        this.mistakes = List.copyOf(mistakes);
        this.advice = advice;
        this.kind = kind;
        this.place =
                place.isEmpty() && !mistakes.isEmpty()
                        ? mistakes.getFirst().split("=", 2)[0]
                        : place;
    }

    /**
     * Names the first mistake for strangers, without a value or an unknown key: either may be a
     * password.
     */
    public String place() {
        return place;
    }

    public Kind kind() {
        return kind;
    }

    /** One line each: where, which key, what was given, what is allowed, how to fix it. */
    public List<String> mistakes() {
        return mistakes;
    }

    /** How to start anyway; empty if that is impossible. */
    public String advice() {
        return advice;
    }

    /** The lines to print: the mistakes, then the advice. */
    public List<String> problems() {
        return with(mistakes, advice);
    }

    private static List<String> with(List<String> mistakes, String advice) {
        List<String> all = new ArrayList<>(mistakes);
        if (!advice.isEmpty()) {
            all.add(advice);
        }
        return all;
    }
}
