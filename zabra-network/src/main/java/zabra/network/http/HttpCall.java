package zabra.network.http;

import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import zabra.tree.acl.ClientCertificate;

/**
 * One request for a page. It belongs to the thread that answers.
 *
 * @param method as sent: {@code GET}, {@code HEAD}, {@code OPTIONS} or {@code POST}
 * @param path without the query
 * @param parameters of the query; of several with one name the first
 * @param headers by their names in small letters; of several with one name the first
 * @param remoteHost the address that the request came from, as text
 * @param secure whether it came by TLS
 * @param certificate the one that the caller proved to be its own; empty where it showed none
 * @param body what a POST carries, read from the socket as it is asked for; nothing for others
 */
public record HttpCall(
        String method,
        String path,
        Map<String, String> parameters,
        Map<String, String> headers,
        String remoteHost,
        boolean secure,
        Optional<ClientCertificate> certificate,
        InputStream body) {

    public boolean isPost() {
        return method.equals("POST");
    }

    /** The value of a header, whatever the case of its name. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }
}
