package zabra.protocol.snapshot;

/** An image was {@linkplain StateImage#release released} before it was read to its end. */
public final class ImageReleasedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ImageReleasedException() {
        super("the snapshot was given up, because writes needed its memory");
    }
}
