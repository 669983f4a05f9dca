package zabra.interop.baddays;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.zookeeper.client.HostProvider;

/** Gives ZooKeeper's client its servers in a fixed order, where its own provider shuffles them. */
final class Route implements HostProvider {
    private List<InetSocketAddress> servers;
    private int next;
    private int tries;

    Route(List<InetSocketAddress> servers) {
        this.servers = servers;
    }

    @Override
    public synchronized int size() {
        return servers.size();
    }

    /** Waits after it has tried all servers, as ZooKeeper's provider does. */
    @Override
    public InetSocketAddress next(long spinDelay) {
        if (hasTriedAll()) {
            try {
                Time.pass(Duration.ofMillis(spinDelay));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        synchronized (this) {
            return servers.get(next++ % servers.size());
        }
    }

    private synchronized boolean hasTriedAll() {
        return ++tries % servers.size() == 0;
    }

    @Override
    public synchronized void onConnected() {
        tries = 0;
    }

    /** Keeps the servers with these ports, and makes the client reconnect. */
    @Override
    public synchronized boolean updateServerList(
            Collection<InetSocketAddress> kept, InetSocketAddress current) {
        servers =
                servers.stream()
                        .filter(server ->
                                kept.stream().anyMatch(each -> each.getPort() == server.getPort()))
                        .toList();
        return true;
    }
}
