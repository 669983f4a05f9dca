package zabra.server.config;

import java.util.Collection;

/** The changes of a key for which its {@link Proof} holds. Other changes have no proof. */
enum Direction {
    ANY,

    /** To a higher number, to true, to a longer list, or from an empty text. */
    MORE,

    /** To a lower number, or to false. */
    LESS,

    /** To a higher limit, or to none. A number below 1 means no limit. */
    LOOSER,

    /** To a higher threshold, or to none. Only a negative number means none: 0 is the lowest. */
    HIGHER_THRESHOLD;

    boolean includes(Object before, Object after) {
        return switch (this) {
            case ANY -> true;
            case MORE -> grows(before, after);
            case LESS -> grows(after, before);
            case LOOSER -> loosens(before, after, 1);
            case HIGHER_THRESHOLD -> loosens(before, after, 0);
        };
    }

    /** A number below {@code lowest} switches the limit off. */
    private static boolean loosens(Object before, Object after, long lowest) {
        return isBelow(after, lowest) || (!isBelow(before, lowest) && grows(before, after));
    }

    private static boolean isBelow(Object value, long lowest) {
        return value instanceof Number limit && limit.longValue() < lowest;
    }

    /** False for a null, which stands for a default that the server computes at its start. */
    private static boolean grows(Object from, Object to) {
        return switch (from) {
            case Boolean on -> !on || Boolean.TRUE.equals(to);
            case Number low -> to instanceof Number high && low.doubleValue() <= high.doubleValue();
            case Collection<?> some -> to instanceof Collection<?> all && all.containsAll(some);
            case String text -> text.isEmpty() || text.equals(to);
            case null, default -> false;
        };
    }
}
