package zabra.client;

import org.jspecify.annotations.Nullable;
import zabra.protocol.Stat;

/**
 * What a znode holds.
 *
 * @param data null where it was created without
 */
public record Znode(byte @Nullable [] data, Stat stat) {}
