package zabra.tree;

/** A path or a session id, with the amount by which it is ranked. */
public record Ranked<K>(K key, long amount) {}
