package zabra.tools.s3;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import zabra.protocol.Printable;

/**
 * What a server has answered.
 *
 * @param region the bucket's region, or empty if the server does not name it
 */
record Answer(int status, String region, byte[] body) {
    private static final int REASON_LENGTH_MAX = 500;
    private static final Set<Integer> PASSING_STATUSES = Set.of(408, 429, 500, 502, 503, 504, 509);
    private static final Set<String> PASSING_CODES =
            Set.of("RequestTimeout", "OperationAborted", "Throttling", "IDPCommunicationError");

    boolean isSuccess() {
        return status / 100 == 2;
    }

    String code() {
        return Xml.parse(body).text("Code");
    }

    /**
     * Describes an answer that is no success.
     *
     * @param advice what the user can do; it may be empty
     * @param secrets of the request, since a server may repeat them
     */
    IOException failure(String advice, List<String> secrets) {
        Xml error = Xml.parse(body);
        String code = error.text("Code");
        String message = error.text("Message");
        for (String secret : secrets) {
            message = secret.isEmpty() ? message : message.replace(secret, "***");
        }
        String reason =
                (code.isEmpty() ? "HTTP status " + status : code)
                        + (message.isEmpty() ? "" : ": " + message.replaceFirst("\\.$", ""));
        reason = Printable.line(reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)));
        reason += advice.isEmpty() ? "" : ". " + advice;
        return PASSING_STATUSES.contains(status) || PASSING_CODES.contains(code)
                ? new Outage(reason)
                : new Refusal(reason);
    }
}
