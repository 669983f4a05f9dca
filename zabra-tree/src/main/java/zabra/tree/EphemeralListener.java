package zabra.tree;

/** Is told about each ephemeral that a transaction creates (+1) or deletes (-1). */
public interface EphemeralListener {
    EphemeralListener NONE = (_, _, _) -> {};

    void changed(long sessionId, String path, int change);
}
