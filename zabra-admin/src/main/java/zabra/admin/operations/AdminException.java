package zabra.admin.operations;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ErrorCode;

/** Why an operation has no reply. The message continues a sentence about one server. */
public final class AdminException extends IOException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure, with their released forms in sessions, between members and in HTTP. */
    public enum Kind {
        /** The server could not do the work. Unknown codes count as this kind, too. */
        FAILED(ErrorCode.SYSTEMERROR, "SYSTEMERROR", 409),
        NOT_ALLOWED(ErrorCode.NOAUTH, "NOT_ADMINISTRATOR", 403),
        NO_LOGIN(ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH, "SESSIONCLOSEDREQUIRESASLAUTH", 403),
        NOT_FOUND(ErrorCode.NONODE, "NONODE", 404),

        /** The server is ZooKeeper, or too old. */
        UNSUPPORTED(ErrorCode.NONODE, "NONODE", 404),
        INVALID(ErrorCode.BADARGUMENTS, "BADARGUMENTS", 409),
        NO_QUORUM(ErrorCode.NOTREADONLY, "NO_QUORUM", 503),

        /** The operation may have run. */
        NO_ANSWER(ErrorCode.OPERATIONTIMEOUT, "NO_ANSWER", 503);

        private final ErrorCode error;
        private final String code;
        private final int status;

        Kind(ErrorCode error, String code, int status) {
            this.error = error;
            this.code = code;
            this.status = status;
        }

        public ErrorCode error() {
            return error;
        }

        public String code() {
            return code;
        }

        public int status() {
            return status;
        }
    }

    private final Kind kind;

    public AdminException(Kind kind, String message) {
        this(kind, message, null);
    }

    public AdminException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public static AdminException noAnswer(String why) {
        return new AdminException(Kind.NO_ANSWER, why);
    }

    static AdminException unknownOperation() {
        return new AdminException(Kind.UNSUPPORTED, "it has no such operation");
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Whether the server has refused the user. */
    public boolean isRefusal() {
        return kind == Kind.NOT_ALLOWED || kind == Kind.NO_LOGIN;
    }
}
