package zabra.interop.workload;

import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/** A consumer lists a queue of about 100,000 children after each delete. */
final class QueueListing implements Workload {
    private final String root;
    private final List<String> items;
    private final ZooKeeper consumer;
    private final int lists;
    private int deleted;

    QueueListing(Sessions sessions, String root, int lists) throws Exception {
        this.root = root;
        this.lists = lists;
        items = sessions.createParent(root, 100_000);
        consumer = sessions.first(1).getFirst();
    }

    @Override
    public double run() throws Exception {
        for (int i = 0; i < lists; i++) {
            consumer.delete(items.get(deleted++), -1);
            int listed = consumer.getChildren(root, false).size();
            if (listed != items.size() - deleted) {
                throw new IllegalStateException("the queue has " + listed + " children");
            }
        }
        return lists;
    }
}
