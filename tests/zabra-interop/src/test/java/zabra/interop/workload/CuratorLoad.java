package zabra.interop.workload;

import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;

/** A CuratorCache loads a tree of parents with 999 children each. */
final class CuratorLoad implements Workload {
    private static final int CHILDREN = 999;

    private final String root;
    private final int znodes;
    private final CuratorFramework client;

    CuratorLoad(Sessions sessions, String root, int znodes) throws Exception {
        this.root = root;
        this.znodes = znodes;
        sessions.createParent(root, 0);
        for (int parent = 0; parent < znodes / (1 + CHILDREN); parent++) {
            sessions.createParent(root + "/" + parent, CHILDREN);
        }
        client = sessions.curator(0);
    }

    @Override
    public double run() throws Exception {
        try (CuratorCache cache = CuratorCache.build(client, root)) {
            CountDownLatch loaded = new CountDownLatch(1);
            cache.listenable()
                    .addListener(
                            CuratorCacheListener.builder()
                                    .forInitialized(loaded::countDown)
                                    .build());
            cache.start();
            loaded.await();
            if (cache.size() != 1 + znodes) {
                throw new IllegalStateException("the cache has " + cache.size() + " znodes");
            }
            return znodes;
        }
    }
}
