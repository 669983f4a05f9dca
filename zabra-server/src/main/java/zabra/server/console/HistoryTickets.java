package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import zabra.json.JsonFormat;
import zabra.server.console.HistoryPiece.Position;
import zabra.server.console.HistoryPiece.Question;

/**
 * Signs the position at which a page may continue a history. A user must not choose that position,
 * because a newer ACL may forbid the older changes. The server keeps no state for a search.
 * Thread-safe.
 */
final class HistoryTickets {
    private static final String ALGORITHM = "HmacSHA256";

    private final SecretKey key;

    HistoryTickets() {
        try {
            key = KeyGenerator.getInstance(ALGORITHM).generateKey();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    String write(Question question, Position position) {
        String place = position.zxid() + "." + position.changes();
        List<Object> signed =
                List.of(
                        place,
                        question.path(),
                        ApiRequest.json(question.identities()),
                        question.administrator());
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            byte[] signature = mac.doFinal(utf8(JsonFormat.COMPACT.write(signed)));
            return place + "." + HexFormat.of().formatHex(signature);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    /** Fails unless this server has written the ticket for the same question. */
    Position read(Question question, String ticket) throws ApiException {
        if (ticket.matches("\\d{1,19}\\.\\d{1,10}\\.\\p{XDigit}+")) {
            String[] parts = ticket.split("\\.", -1);
            // A number that is too large overflows here, and then fails the comparison.
            Position position =
                    new Position(Long.parseUnsignedLong(parts[0]), (int) Long.parseLong(parts[1]));
            if (MessageDigest.isEqual(utf8(write(question, position)), utf8(ticket))) {
                return position;
            }
        }
        throw new ApiException(
                409,
                "SEARCH_ENDED",
                "This server cannot continue this search. Search again. Behind a load balancer, log"
                        + " in first.");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
