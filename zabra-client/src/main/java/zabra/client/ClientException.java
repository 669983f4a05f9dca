package zabra.client;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** A request has failed. It had no effect, unless {@link #isUncertain} is true. */
public class ClientException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String operation;
    private final ErrorCode code;
    private final @Nullable String path;
    private final boolean uncertain;

    /** Set before the exception is thrown. */
    boolean replyTooLong;

    ClientException(
            OpCode op, ErrorCode code, @Nullable String path, String message, boolean uncertain) {
        this(methodName(op), code, path, message, uncertain);
    }

    ClientException(
            String operation,
            ErrorCode code,
            @Nullable String path,
            String message,
            boolean uncertain) {
        super(message);
        this.operation = operation;
        this.code = code;
        this.path = path;
        this.uncertain = uncertain;
    }

    static ClientException refused(OpCode op, int error, @Nullable String path) {
        ErrorCode code = ErrorCode.of(error);
        String word = code == null ? "error " + error : word(code);
        return new ClientException(
                op,
                code == null ? ErrorCode.SYSTEMERROR : code,
                path,
                path == null ? word : path + ": " + word,
                code == ErrorCode.CONNECTIONLOSS || code == ErrorCode.OPERATIONTIMEOUT);
    }

    /** The name of the method that made the request, such as {@code create}. */
    public String operation() {
        return operation;
    }

    /** Why the request failed. */
    public ErrorCode code() {
        return code;
    }

    /** The path of the request, without the chroot; null if it has none. */
    public @Nullable String path() {
        return path;
    }

    /** Whether the request was sent and got no reply. A write may then have happened. */
    public boolean isUncertain() {
        return uncertain;
    }

    /**
     * Whether the client closed the connection because the reply to this request, or to one before
     * it, was longer than the client reads.
     */
    public boolean isReplyTooLong() {
        return replyTooLong;
    }

    /**
     * The message with the operation, the path, and whether the request may have been executed.
     * Stack traces show this text.
     */
    @Override
    public String getLocalizedMessage() {
        String message = getMessage();
        String subject =
                path == null ? ": " : message.contains(path + ": ") ? " " : " " + path + ": ";
        return operation + subject + message + (uncertain ? " (it may have been executed)" : "");
    }

    private static String methodName(OpCode op) {
        return switch (op) {
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> "create";
            case GET_DATA -> "get";
            case MULTI_READ -> "getAll";
            case SET_DATA -> "set";
            case GET_CHILDREN2 -> "children";
            case GET_ALL_CHILDREN_NUMBER -> "countBelow";
            case GET_EPHEMERALS -> "ephemerals";
            case GET_ACL -> "getAcl";
            case SET_ACL -> "setAcl";
            case RECONFIG -> "reconfigure";
            case ADD_WATCH -> "addWatch";
            case REMOVE_WATCHES -> "removeWatches";
            case AUTH -> "addAuth";
            case REMOVE_RECURSIVE -> "deleteRecursive";
            case CREATE_IF_NOT_EXISTS -> "createIfNotExists";
            case WHO_AM_I -> "whoAmI";
            default -> op.name().toLowerCase(Locale.ROOT);
        };
    }

    private static String word(ErrorCode code) {
        return switch (code) {
            case NONODE -> "no such znode";
            case NODEEXISTS -> "exists already";
            case NOTEMPTY -> "has children";
            case NOAUTH -> "not allowed";
            case BADVERSION -> "the version does not match";
            case BADARGUMENTS -> "no valid path";
            case INVALIDACL -> "no valid ACL";
            case NOCHILDRENFOREPHEMERALS -> "an ephemeral znode has no children";
            case QUOTAEXCEEDED -> "quota exceeded";
            case NOTREADONLY -> "this server has no quorum and only answers reads";
            case NOWATCHER -> "there is no such watch";
            case AUTHFAILED -> "authentication failed";
            case SESSIONCLOSEDREQUIRESASLAUTH -> "the server requires a login";
            case SESSIONEXPIRED -> "the session has expired";
            case THROTTLEDOP -> "the server is too busy";
            case RECONFIGDISABLED -> "reconfiguration is disabled";
            default -> code.toString();
        };
    }
}
