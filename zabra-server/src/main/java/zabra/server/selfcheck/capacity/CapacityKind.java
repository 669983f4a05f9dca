package zabra.server.selfcheck.capacity;

import java.util.Locale;
import java.util.stream.Stream;
import zabra.admin.findings.FindingKind;

/** A kind of limit, with the words that describe its use. */
public enum CapacityKind {
    ZNODE_SIZE(
            "znodeSize",
            "bytes",
            "The znode %s",
            "A znode",
            "has %d %% of the data that a request can carry",
            FindingKind.CAPACITY_ZNODE_SIZE),
    CHILD_LIST(
            "childList",
            "bytes",
            "The list of children of %s",
            "A list of children",
            "takes %d %% of a Java client's default buffer",
            FindingKind.CAPACITY_CHILD_LIST),
    SEQUENCE_COUNTER(
            "sequenceCounter",
            "creates",
            "The parent %s",
            "A parent",
            "has used %d %% of its sequence numbers",
            FindingKind.CAPACITY_SEQUENCE_COUNTER),
    SESSION_EPHEMERALS(
            "sessionEphemerals",
            "bytes",
            "The ephemerals of session %s",
            "The ephemerals of a session",
            "fill %d %% of the transaction that will close it",
            FindingKind.CAPACITY_SESSION_EPHEMERALS),
    SESSION_WATCHES(
            "sessionWatches",
            "bytes",
            "The watches of session %s",
            "The watches of a session",
            "fill %d %% of one setWatches request",
            FindingKind.CAPACITY_SESSION_WATCHES),
    TENANT_EPHEMERALS(
            "tenantEphemerals",
            "ephemerals",
            "The ephemerals of %s",
            "The ephemerals of a tenant",
            "have reached %d %% of the allowed number",
            FindingKind.CAPACITY_TENANT_EPHEMERALS),
    TENANT_WATCHES(
            "tenantWatches",
            "watches",
            "The watches of %s",
            "The watches of a tenant",
            "have reached %d %% of the allowed number",
            FindingKind.CAPACITY_TENANT_WATCHES),
    WATCH_MEMORY(
            "watchMemory",
            "bytes",
            "The watches, of which session %s has the most,",
            "The watches",
            "take %d %% of their memory",
            FindingKind.CAPACITY_WATCH_MEMORY),
    TREE_MEMORY(
            "treeMemory",
            "bytes",
            "The tree below %s",
            "The tree",
            "takes %d %% of its memory",
            FindingKind.CAPACITY_TREE_MEMORY),
    DISK(
            "disk",
            "bytes",
            "The disk of %s",
            "A data disk",
            "needs %d %% of its room for snapshots and logs",
            FindingKind.CAPACITY_DISK),
    CERTIFICATE(
            "certificate",
            "seconds",
            "The certificate %s,",
            "A certificate",
            "ends in %s",
            FindingKind.CAPACITY_CERTIFICATE),
    CLIENT_CERTIFICATE(
            "clientCertificate",
            "seconds",
            "The certificate %s,",
            "The certificate of a connected client",
            "ends in %s",
            FindingKind.CAPACITY_CLIENT_CERTIFICATE),
    CLIENT_REFUSED(
            "clientRefused",
            "connections",
            "The %s,",
            "A connected client",
            "may be unable to connect again",
            FindingKind.CAPACITY_CLIENT_REFUSED);

    final String id;
    final String unit;

    /** Begins a sentence, and has a place for the subject. */
    final String named;

    /** Begins a sentence for those who may not know the subject. */
    final String unnamed;

    /** Ends the sentence, and has a place for the percentage, or for the time that is left. */
    final String predicate;

    private final FindingKind finding;

    CapacityKind(
            String id,
            String unit,
            String named,
            String unnamed,
            String predicate,
            FindingKind finding) {
        this.id = id;
        this.unit = unit;
        this.named = named;
        this.unnamed = unnamed;
        this.predicate = predicate;
        this.finding = finding;
    }

    /** Its name in metrics, such as {@code znode_size}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The kind with a name such as {@code znodeSize}. */
    public static CapacityKind of(String id) {
        return Stream.of(values()).filter(kind -> kind.id.equals(id)).findFirst().orElseThrow();
    }

    public FindingKind finding() {
        return finding;
    }

    public String advice() {
        return finding.advice();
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
                    CERTIFICATE,
                    CLIENT_CERTIFICATE,
                    CLIENT_REFUSED ->
                    false;
        };
    }

    boolean measuresTime() {
        return this == CERTIFICATE || this == CLIENT_CERTIFICATE;
    }

    /** How many subjects a report names. */
    int listedMax() {
        return this == CLIENT_CERTIFICATE || this == CLIENT_REFUSED
                ? Usage.CLIENTS_LISTED_MAX
                : Usage.LISTED_MAX;
    }
}
