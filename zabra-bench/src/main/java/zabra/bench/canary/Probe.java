package zabra.bench.canary;

/**
 * A request that the checker wants sent.
 *
 * @param serial counts all requests of a run
 * @param data what a write stores; empty for other requests
 */
record Probe(Action action, long serial, String path, String data) {
    enum Action {
        CREATE("create"),
        SET("setData"),
        /** Always sets a watch. */
        GET("getData"),
        SYNC("sync"),
        EXISTS("exists"),
        LIST("getChildren"),
        /** Creates a ticket for the lock: an ephemeral, sequential znode. */
        TAKE("create"),
        /** Deletes a ticket. */
        RELEASE("delete"),
        /** Writes a znode that never exists. A refused write is a transaction, too. */
        BARRIER("setData"),
        /** Reads the members of the ensemble. */
        MEMBERS("getData"),
        /** Lists the znodes of all canaries. */
        SIBLINGS("getChildren"),
        /** Asks when another canary has last written. */
        SIBLING("exists"),
        CLOSE("closeSession");

        final String request;

        Action(String request) {
            this.request = request;
        }
    }
}
