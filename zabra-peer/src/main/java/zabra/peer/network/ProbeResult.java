package zabra.peer.network;

/**
 * The result of a {@link PortProbe}.
 *
 * @param problem for operators; empty if the server has admitted the connection
 */
public record ProbeResult(Kind kind, String problem) {

    public static final ProbeResult ADMITTED = new ProbeResult(Kind.ADMITTED, "");
    public static final ProbeResult NO_ANSWER = new ProbeResult(Kind.SILENT, "no answer");

    /** What the probe has shown. */
    public enum Kind {
        ADMITTED,
        /** The connection has failed for a known reason, such as a closed port or a refusal. */
        FAILED,
        /** No answer came in time. The server may run, and may admit or refuse the connection. */
        SILENT
    }

    public boolean isAdmitted() {
        return kind == Kind.ADMITTED;
    }

    public boolean isSilent() {
        return kind == Kind.SILENT;
    }
}
