package zabra.tools.ensemble;

import zabra.client.ClientException;
import zabra.protocol.ErrorCode;

/** The servers refused a request, or the connection broke before they answered. */
final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    RefusedException(ErrorCode code, String message) {
        super(message);
        this.code = code;
    }

    RefusedException(ClientException cause) {
        super(cause.getMessage(), cause);
        this.code = cause.code();
    }

    ErrorCode code() {
        return code;
    }
}
