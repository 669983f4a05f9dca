package zabra.peer.access;

import java.util.Arrays;

/** The needs that each block allows at one path. Immutable once its {@link Rules} are built. */
final class BlockNeeds {
    private static final int[] EMPTY = {};

    /** Ascending. */
    private int[] blocks = EMPTY;

    private int[] needs = EMPTY;
    private int size;

    /** Blocks must come in ascending order. */
    void add(int block, int allowed) {
        if (size == 0 || blocks[size - 1] != block) {
            if (size == blocks.length) {
                blocks = Arrays.copyOf(blocks, 2 * size + 1);
                needs = Arrays.copyOf(needs, blocks.length);
            }
            blocks[size++] = block;
        }
        needs[size - 1] |= allowed;
    }

    /** Whether one of these ascending blocks allows the need. It walks the shorter list. */
    boolean allow(int[] own, int need) {
        if (own.length < size) {
            for (int block : own) {
                int at = Arrays.binarySearch(blocks, 0, size, block);
                if (at >= 0 && (needs[at] & need) != 0) {
                    return true;
                }
            }
            return false;
        }
        for (int i = 0; i < size; i++) {
            if ((needs[i] & need) != 0 && Arrays.binarySearch(own, blocks[i]) >= 0) {
                return true;
            }
        }
        return false;
    }
}
