package zabra.consensus.lostdata;

/**
 * One thing that a server does.
 *
 * @param did completes a sentence that begins with the server, and may end with the others
 * @param after the state that follows
 */
record Step(int server, String did, int others, State after) {
    @Override
    public String toString() {
        return Sets.sid(server) + " " + did + (others == 0 ? "" : " " + Sets.sids(others));
    }
}
