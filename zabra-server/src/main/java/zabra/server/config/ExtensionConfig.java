package zabra.server.config;

import java.util.List;

/**
 * What the server offers beyond ZooKeeper.
 *
 * @param keeper whether it accepts ClickHouse Keeper's requests ({@code keeper.extensions})
 * @param linearizablePaths the subtrees in which reads are linearizable ({@code read.linearizable})
 */
public record ExtensionConfig(boolean keeper, List<String> linearizablePaths) {
    public static final ExtensionConfig NONE = new ExtensionConfig(false, List.of());
}
