package zabra.peer.network;

/** Output of which only the length matters. */
record Bytes(long length) implements Piece {
    @Override
    public void release() {}
}
