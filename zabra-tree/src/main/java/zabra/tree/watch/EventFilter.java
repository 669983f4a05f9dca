package zabra.tree.watch;

/** Decides on an event that the znode's ACL allows. Called inside the tree lock. */
@FunctionalInterface
public interface EventFilter {
    EventFilter ALL = (_, _, _) -> true;

    boolean passes(Watcher watcher, EventType type, String path);
}
