package zabra.recovery;

/**
 * Whose data a backup has, and whose data the server has that restores the backup.
 *
 * @param source the {@code cluster.name} of the backup; empty if it is unknown
 * @param server the same for the server
 * @param idsDiffer whether both trees have the id of their ensemble, and the ids differ. An id that
 *     the same command has given to the server does not count
 * @param hasZnodes whether the server may have znodes of clients
 */
public record Clusters(String source, String server, boolean idsDiffer, boolean hasZnodes) {
    /** A backup or a server without a name and an id may belong to any cluster. */
    public boolean differ() {
        return namesDiffer() || (idsDiffer && hasZnodes);
    }

    public boolean namesDiffer() {
        return !source.isEmpty() && !server.isEmpty() && !source.equals(server);
    }
}
