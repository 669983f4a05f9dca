package zabra.server.selfcheck.metrics;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import zabra.protocol.OpCode;

/** ZooKeeper's {@code op_count_} metrics. The variants of a request share one counter. */
final class OperationCounts {
    private OperationCounts() {}

    static Map<String, Long> of(ToLongFunction<OpCode> requests) {
        Map<String, Long> counts = new TreeMap<>();
        for (OpCode op : OpCode.values()) {
            OpCode counted = countedAs(op.base());
            if (counted != null) {
                long count = requests.applyAsLong(op);
                counts.merge(counted.name().toLowerCase(Locale.ROOT), count, Long::sum);
                counts.merge("total", count, Long::sum);
            }
        }
        return counts;
    }

    /** Null if the operation is not counted. */
    private static OpCode countedAs(OpCode op) {
        return switch (op) {
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> OpCode.CREATE;

            case DELETE_CONTAINER -> OpCode.DELETE;
            case GET_CHILDREN2 -> OpCode.GET_CHILDREN;
            case SET_WATCHES2 -> OpCode.SET_WATCHES;
            case NOTIFICATION, AUTH, SASL, ERROR -> null;
            default -> op;
        };
    }
}
