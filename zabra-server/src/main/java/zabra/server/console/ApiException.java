package zabra.server.console;

import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;

/** A refused call of the console. The page shows its message. */
final class ApiException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    ApiException(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static ApiException invalid(String message) {
        return new ApiException(400, "INVALID", message);
    }

    /** Shows the message of a parser that the commands use, too. */
    static ApiException invalid(IllegalArgumentException refusal) {
        return invalid(sentence(String.valueOf(refusal.getMessage())));
    }

    /** Turns a message of a command into a sentence. */
    static String sentence(String message) {
        String text = message.replace("\n", "; ");
        return Character.toUpperCase(text.charAt(0))
                + text.substring(1)
                + (text.endsWith(".") ? "" : ".");
    }

    static ApiException busy() {
        return new ApiException(503, "BUSY", "The console is busy. Try again in a moment.");
    }

    static ApiException noQuorum() {
        return new ApiException(503, "NO_QUORUM", "This server has no quorum.");
    }

    /**
     * @param why continues a sentence about another member
     */
    static ApiException noAnswer(String why) {
        return new ApiException(503, "NO_ANSWER", why);
    }

    /** Explains an error of the client protocol. */
    static ApiException of(ErrorCode error) {
        int status =
                switch (error) {
                    case NONODE -> 404;
                    case NOAUTH, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH -> 403;
                    case CONNECTIONLOSS -> 503;
                    default -> 409;
                };
        return new ApiException(status, error.name(), message(error));
    }

    private static String message(ErrorCode error) {
        return switch (error) {
            case NONODE -> "The znode does not exist.";
            case NOAUTH -> "The ACL does not allow this for your identities.";
            case AUTHFAILED -> "The server refused this user name or password.";
            case SESSIONCLOSEDREQUIRESASLAUTH -> "This server requires a login.";
            case BADVERSION -> "Another client has changed this znode since you read it.";
            case NODEEXISTS -> "A znode with this name exists already.";
            case NOTEMPTY -> "The znode has children. Delete them first.";
            case NOCHILDRENFOREPHEMERALS -> "An ephemeral znode cannot have children.";
            case INVALIDACL -> "The server does not accept this ACL.";
            case BADARGUMENTS -> "The server does not accept this path or this data.";
            case QUOTAEXCEEDED -> "This change would exceed a quota.";
            case NOTREADONLY ->
                    "This server has no quorum. Writes and linearizable reads need one.";
            case CONNECTIONLOSS ->
                    "The server did not answer. If you sent a change, check whether it was made.";
            default -> "The server refused the request: " + error + ".";
        };
    }

    String code() {
        return code;
    }

    int status() {
        return status;
    }

    JsonObject json() {
        return new JsonObject().put("error", code).put("message", getMessage());
    }
}
