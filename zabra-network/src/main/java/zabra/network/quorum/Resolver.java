package zabra.network.quorum;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.threads.Work;

/**
 * Resolves host names, each time again, and outside of the event loop, because a slow name server
 * must not delay an election. There is at most one question per name at a time, and all callers get
 * its answer. Loop only, also for the answers.
 */
final class Resolver {
    private static final Logger LOG = LoggerFactory.getLogger(Resolver.class);

    private static final long REFRESH_MILLIS = 10_000;

    private final QuorumLoop loop;
    private final HostNames names;
    private final Map<String, List<Consumer<InetAddress[]>>> waiting = new HashMap<>();
    private final Set<String> unresolved = new HashSet<>();

    /** The last addresses of the members, and of servers that an operator has announced. */
    private final Map<String, List<InetAddress>> known = new HashMap<>();

    private volatile boolean stopped;

    Resolver(QuorumLoop loop, HostNames names) {
        this.loop = loop;
        this.names = names;
    }

    /** Answers with every address of the name; with none where it has none. */
    void resolve(String host, Consumer<InetAddress[]> answer) {
        List<Consumer<InetAddress[]>> others = waiting.get(host);
        if (others != null) {
            others.add(answer);
            return;
        }
        waiting.put(host, new ArrayList<>(List.of(answer)));
        if (!stopped) {
            Work.RESOLVER.execute(() -> ask(host));
        }
    }

    /**
     * Looks these names up now, and every few seconds. So a resolver that keeps its last answers
     * has recent ones when DNS fails, and the log names a problem of DNS before an election.
     */
    void keepFresh(Supplier<Collection<String>> hosts) {
        if (!stopped) {
            known.keySet().retainAll(hosts.get());
            hosts.get().forEach(this::refresh);
            loop.after(REFRESH_MILLIS, () -> keepFresh(hosts));
        }
    }

    /** Uses the last answer. If that answer lacks the address, it asks again for the next call. */
    boolean hasAddress(String host, InetAddress address) {
        // A connection to any loopback address comes from 127.0.0.1.
        boolean found =
                known.getOrDefault(host, List.of()).stream()
                        .anyMatch(each ->
                                each.equals(address)
                                        || (each.isLoopbackAddress()
                                                && address.isLoopbackAddress()));
        if (!found && !waiting.containsKey(host)) {
            refresh(host);
        }
        return found;
    }

    boolean hasLookedUp(String host) {
        return known.containsKey(host) || unresolved.contains(host);
    }

    void refresh(String host) {
        resolve(
                host,
                found -> {
                    if (found.length > 0) {
                        known.put(host, List.of(found));
                    }
                });
    }

    private void ask(String host) {
        InetAddress[] addresses;
        try {
            addresses = names.addresses(host);
        } catch (UnknownHostException _) {
            addresses = new InetAddress[0];
        }
        InetAddress[] found = addresses;
        loop.execute(() -> {
            report(host, found.length > 0);
            for (Consumer<InetAddress[]> answer : waiting.remove(host)) {
                answer.accept(found);
            }
        });
    }

    /** Says it once when a name is not resolved, and not at each attempt to connect. */
    private void report(String host, boolean resolved) {
        if (resolved && unresolved.remove(host)) {
            LOG.info("Host name {} can be resolved again", host);
        } else if (!resolved && unresolved.add(host)) {
            LOG.warn("Host name {} cannot be resolved; check the name, and DNS", host);
        }
    }

    /** Asks nothing any more. */
    void stop() {
        stopped = true;
    }
}
