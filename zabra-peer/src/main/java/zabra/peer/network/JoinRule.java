package zabra.peer.network;

/** Which servers may join. Each rule is stricter than the one before. */
public enum JoinRule {
    /** Every server that gets a connection. */
    ANY,

    /**
     * Members and announced servers, from any address. While a server is connected from the address
     * of its line, its number is refused from all other addresses.
     */
    LISTED_NUMBERS,

    /** Members and announced servers, from the addresses of their lines. */
    LISTED_ADDRESSES;

    public boolean isStricterThan(JoinRule other) {
        return compareTo(other) > 0;
    }
}
