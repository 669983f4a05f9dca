package zabra.peer;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import zabra.tree.watch.EventFilter;

/**
 * Measures what an object keeps in the heap, without the garbage collector. It follows arrays and
 * the fields of Zabra's classes, but not those of the JDK's. It stops at the filter of the watches,
 * which leads to the whole peer.
 */
public final class ReachableArrays {
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private ReachableArrays() {}

    /** The sum of the lengths of all arrays that can be reached from it. */
    public static long totalLength(Object root) {
        try {
            return new ReachableArrays().visit(root);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private long visit(Object object) throws IllegalAccessException {
        if (object == null || object instanceof EventFilter || !seen.add(object)) {
            return 0;
        }
        Class<?> type = object.getClass();
        long total = type.isArray() ? Array.getLength(object) : 0;
        if (object instanceof Object[] elements) {
            for (Object element : elements) {
                total += visit(element);
            }
        }
        for (; type.getName().startsWith("zabra."); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    total += visit(field.get(object));
                }
            }
        }
        return total;
    }
}
