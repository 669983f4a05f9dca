package zabra.peer.ensemble;

/**
 * The election connection to another member.
 *
 * @param sid the other member
 * @param address its election address in the configuration; several are separated by {@code |}
 * @param answers whether a connection is open, and a vote has come on that connection
 * @param problem why the member does not answer, such as "connection refused"; empty while it
 *     answers, and before the first attempt
 */
public record Contact(long sid, String address, boolean answers, String problem) {}
