package zabra.recovery;

/**
 * The {@code cluster.name} of a backup, and that of the server which restores it. A name is empty
 * if it is unknown.
 */
public record Clusters(String source, String server) {
    /** A backup or a server without a name may belong to any cluster. */
    public boolean differ() {
        return !source.isEmpty() && !server.isEmpty() && !source.equals(server);
    }
}
