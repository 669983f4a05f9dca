package zabra.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.network.client.EventLoops;
import zabra.peer.PeerOptions;
import zabra.peer.exchange.Extensions;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.replica.ReplicaOptions;
import zabra.protocol.text.Sizes;
import zabra.server.config.MemoryConfig;
import zabra.server.config.ReaperConfig;
import zabra.server.config.RequestConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.SessionConfig;
import zabra.server.selfcheck.metrics.ConfiguredLimits;
import zabra.tree.prepare.PrepareOptions;

/** Derives the options of a peer and its memory budget from the configuration. */
public final class PeerLimits {
    /** A server has many buffers that grow to the longest request. */
    private static final int FRAMES_IN_HEAP = 128;

    /** Sums of a few such lengths fit into an int. */
    private static final int TXN_BYTES_MAX = 1 << 29;

    private PeerLimits() {}

    /** Settings with which clients can fill a heap of this size in spite of the budget. */
    public static List<String> warnings(ServerConfig config, long heapBytes) {
        List<String> warnings = new ArrayList<>();
        RequestConfig requests = config.requests();
        String risk = " for a heap of " + Sizes.text(heapBytes) + ": clients could fill it. ";
        long budget = MemoryLimits.budgetOf(heapBytes, lanes(config, heapBytes));
        if (requests.memory().budgetBytes() > budget) {
            warnings.add("memory.budgetBytes is too large" + risk + "The default is " + budget);
        }
        if (requests.frameBytesMax()
                > Math.max(RequestConfig.DEFAULT.frameBytesMax(), heapBytes / FRAMES_IN_HEAP)) {
            warnings.add(
                    "jute.maxbuffer is large"
                            + risk
                            + "A heap of "
                            + FRAMES_IN_HEAP
                            + " times its value is safe. With this heap no request may be longer"
                            + " than "
                            + requestBytesMax(config, heapBytes)
                            + " bytes, and less as the tree grows");
        }
        return warnings;
    }

    private static long requestBytesMax(ServerConfig config, long heapBytes) {
        MemoryLimits memory =
                memory(config, ServerEnvironment.system().withMemory(heapBytes, heapBytes));
        return Math.min(frameBytesMax(config, memory), new MemoryBudget(memory).requestBytesMax());
    }

    static PeerOptions of(ServerConfig config, MemoryLimits memory) {
        SessionConfig sessions = config.sessions();
        RequestConfig requests = config.requests();
        ReaperConfig reaper = config.reaper();
        return new PeerOptions(
                new ReplicaOptions(
                        sessions.tickMillis(),
                        requests.throttledOpMillis(),
                        config.storage().snapCount(),
                        config.storage().snapshotsFollowTree(),
                        config.storage().snapSizeBytesMax(),
                        new ReplicaOptions.Containers(
                                reaper.checkIntervalMillis(),
                                reaper.perMinuteMax(),
                                reaper.neverUsedMillisMax())),
                new RequestLimits(
                        frameBytesMax(config, memory),
                        RequestLimits.DEFAULT.outstandingPerConnectionMax(),
                        outstandingMax(requests),
                        requests.largeBytes(),
                        config.auth().enforceEnabled()
                                ? Set.copyOf(config.auth().enforceSchemes())
                                : Set.of()),
                ConfiguredLimits.of(config).admission(),
                config.connections().throttle(),
                memory,
                new Extensions.Options(
                        requests.extensions().keeper(), requests.extensions().linearizablePaths()));
    }

    static PrepareOptions prepare(ServerConfig config, MemoryLimits memory) {
        return config.tree().prepare().limitedTo(txnBytesMax(config, memory));
    }

    /**
     * Whatever {@code jute.maxbuffer} says, a transaction must fit into the heap a few times, and
     * into the queue for another server.
     */
    private static long txnBytesMax(ServerConfig config, MemoryLimits memory) {
        long fits =
                config.ensemble().isPresent()
                        ? memory.linkBytesMax()
                        : Math.min(memory.budgetBytes() / 4, TXN_BYTES_MAX);
        return Math.max(PrepareOptions.TXN_BYTES_MAX_DEFAULT, fits);
    }

    /** An eighth is left for what a server adds. */
    private static int frameBytesMax(ServerConfig config, MemoryLimits memory) {
        return (int)
                Math.min(config.requests().frameBytesMax(), txnBytesMax(config, memory) / 8 * 7);
    }

    private static int outstandingMax(RequestConfig requests) {
        return requests.pipelineMax() > 0
                ? Math.min(requests.outstandingMax(), requests.pipelineMax())
                : requests.outstandingMax();
    }

    /** The heap that a server in this JVM has for znodes, sessions, watches and connections. */
    public static long storedBytesMax(ServerConfig config) {
        return memory(config, ServerEnvironment.system()).storedBytesMax();
    }

    static long heapBytes(ServerEnvironment environment) {
        return Math.min(environment.heapBytes(), Runtime.getRuntime().maxMemory());
    }

    static int lanes(ServerConfig config, long heapBytes) {
        return EventLoops.count(
                config.connections().eventLoops(),
                Runtime.getRuntime().availableProcessors(),
                heapBytes);
    }

    static MemoryLimits memory(ServerConfig config, ServerEnvironment environment) {
        RequestConfig requests = config.requests();
        MemoryConfig memory = requests.memory();
        long heap = heapBytes(environment);
        long budget =
                memory.budgetBytes() > 0
                        ? Math.min(memory.budgetBytes(), heap)
                        : MemoryLimits.budgetOf(heap, lanes(config, heap));
        // A leader closes the link if identities are longer than a packet. UTF-8 can double them.
        long identitiesMax = ((long) requests.frameBytesMax() + requests.recordBytesExtra()) / 2;
        return new MemoryLimits(
                budget,
                MemoryLimits.workingPartOf(budget),
                environment.directBytes(),
                Math.min(memory.identityBytesMax(), identitiesMax),
                memory.multiReadOpsMax(),
                memory.multiReadBytesMax());
    }
}
