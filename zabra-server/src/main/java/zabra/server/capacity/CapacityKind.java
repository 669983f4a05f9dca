package zabra.server.capacity;

import java.util.Locale;

/** A kind of limit, with the words that describe its use. */
public enum CapacityKind {
    ZNODE_SIZE(
            "znodeSize",
            "bytes",
            "The znode %s",
            "A znode",
            "has %d %% of the data that a request can carry",
            "Split or compress the data, or raise jute.maxbuffer on all servers and clients."),
    CHILD_LIST(
            "childList",
            "bytes",
            "The list of children of %s",
            "A list of children",
            "takes %d %% of a Java client's default buffer",
            "Delete children, spread them over more parents, or raise jute.maxbuffer in all clients"
                    + " that list them."),
    SEQUENCE_COUNTER(
            "sequenceCounter",
            "creates",
            "The parent %s",
            "A parent",
            "has used %d %% of its sequence numbers",
            "Let the clients use a new parent, or delete this one and create it again."),
    SESSION_EPHEMERALS(
            "sessionEphemerals",
            "bytes",
            "The ephemerals of session %s",
            "The ephemerals of a session",
            "fill %d %% of the transaction that will close it",
            "Spread the ephemerals over more sessions, or shorten their paths. Zabra can close a"
                    + " larger session, but ZooKeeper writes a transaction that it cannot read."),
    SESSION_WATCHES(
            "sessionWatches",
            "bytes",
            "The watches of session %s",
            "The watches of a session",
            "fill %d %% of one setWatches request",
            "Use fewer watches, or a recursive one. Beyond the limit a client can only reconnect if"
                    + " it splits that request, as ZooKeeper's Java client does."),
    TENANT_EPHEMERALS(
            "tenantEphemerals",
            "ephemerals",
            "The ephemerals of %s",
            "The ephemerals of a tenant",
            "have reached %d %% of the allowed number",
            "Delete ephemerals, or raise the limit with zabra limit set."),
    TENANT_WATCHES(
            "tenantWatches",
            "watches",
            "The watches of %s",
            "The watches of a tenant",
            "have reached %d %% of the allowed number",
            "Remove watches, or raise the limit with zabra limit set."),
    WATCH_MEMORY(
            "watchMemory",
            "bytes",
            "The watches, of which session %s has the most,",
            "The watches",
            "take %d %% of their memory",
            "Remove watches, or give the server more heap with ZK_SERVER_HEAP."),
    TREE_MEMORY(
            "treeMemory",
            "bytes",
            "The tree below %s",
            "The tree",
            "takes %d %% of its memory",
            "Give the server more heap with ZK_SERVER_HEAP, or raise memory.budgetBytes if it is"
                    + " set. Or delete znodes."),
    DISK(
            "disk",
            "bytes",
            "The disk of %s",
            "A data disk",
            "is %d %% full",
            "Check the disk. Enlarge it, or remove old snapshots and logs with zabra purge."),
    CERTIFICATE(
            "certificate",
            "seconds",
            "The certificate %s,",
            "A certificate",
            "has used %d %% of the time in which to renew it",
            "Renew it. The server loads the new files without a restart.");

    final String id;
    final String unit;

    /** Begins a sentence, and has a place for the subject. */
    final String named;

    /** Begins a sentence for those who may not know the subject. */
    final String unnamed;

    /** Ends the sentence, and has a place for the percentage. */
    final String predicate;

    private final String advice;

    CapacityKind(
            String id, String unit, String named, String unnamed, String predicate, String advice) {
        this.id = id;
        this.unit = unit;
        this.named = named;
        this.unnamed = unnamed;
        this.predicate = predicate;
        this.advice = advice;
    }

    /** Its name in metrics, such as {@code znode_size}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The id of the finding for a kind, such as {@code capacity-znode-size} for {@code znodeSize}.
     */
    public static String findingId(String kind) {
        return "capacity-" + kind.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }

    public String findingId() {
        return findingId(id);
    }

    public String advice() {
        return advice;
    }

    /** Whether all servers of an ensemble measure the same amount. */
    boolean isReplicated() {
        return switch (this) {
            case ZNODE_SIZE, CHILD_LIST, SEQUENCE_COUNTER, SESSION_EPHEMERALS -> true;
            case SESSION_WATCHES,
                    TENANT_EPHEMERALS,
                    TENANT_WATCHES,
                    WATCH_MEMORY,
                    TREE_MEMORY,
                    DISK,
                    CERTIFICATE ->
                    false;
        };
    }
}
