package zabra.tools.connect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import zabra.client.Reply;
import zabra.client.ZabraClient;

/** An identity for {@code addauth}, such as the scheme digest with {@code user:password}. */
public record Credential(String scheme, String secret) {
    /** Reads {@code SCHEME:SECRET}. */
    public static Credential parse(String text) throws IOException {
        String[] parts = text.split(":", 2);
        if (parts.length < 2 || parts[0].isBlank()) {
            throw new IOException("--auth wants SCHEME:SECRET, for example digest:super:PASSWORD");
        }
        return new Credential(parts[0].strip(), parts[1]);
    }

    public Reply<?> addTo(ZabraClient client) {
        return client.addAuth(scheme, secret.getBytes(StandardCharsets.UTF_8));
    }
}
