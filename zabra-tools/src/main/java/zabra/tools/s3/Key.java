package zabra.tools.s3;

import java.io.IOException;
import java.util.List;

/**
 * An access key.
 *
 * @param token empty unless the key is temporary
 */
public record Key(String id, String secret, String token) {
    /** Gives the key that is valid now. */
    public interface Source {
        Key get() throws IOException;
    }

    /** Removes white space around the parts, and refuses what an HTTP header cannot hold. */
    public static Key of(String id, String secret, String token) throws IOException {
        Key key = new Key(id.strip(), secret.strip(), token.strip());
        if (key.id.isEmpty() || key.secret.isEmpty()) {
            throw new IOException(
                    "the key has no "
                            + (key.id.isEmpty() ? "AWS_ACCESS_KEY_ID" : "AWS_SECRET_ACCESS_KEY"));
        }
        if ((key.id + key.token).chars().anyMatch(Character::isISOControl)) {
            throw new IOException("the key's ID or session token contains a line break");
        }
        return key;
    }

    List<String> secrets() {
        return List.of(token, secret);
    }

    @Override
    public String toString() {
        return id;
    }
}
