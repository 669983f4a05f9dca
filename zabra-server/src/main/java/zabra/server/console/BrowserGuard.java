package zabra.server.console;

import java.util.List;
import java.util.regex.Pattern;
import zabra.network.http.HttpCall;
import zabra.protocol.CertificateHosts;

/** Keeps foreign web pages from using the console through an operator's browser. */
final class BrowserGuard {
    private static final Pattern NEVER_FOREIGN =
            Pattern.compile("(?i)localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");

    private final List<String> hosts;

    BrowserGuard(List<String> hosts) {
        this.hosts = hosts.stream().map(CertificateHosts::withoutLastDot).toList();
    }

    /**
     * Refuses unknown host names. The owner of a name can point it at this server (DNS rebinding).
     */
    void checkHost(HttpCall call) throws ApiException {
        String host = call.header("Host").orElse("").replaceFirst(":\\d+$", "");
        if (!NEVER_FOREIGN.matcher(host).matches()
                && hosts.stream()
                        .noneMatch(CertificateHosts.withoutLastDot(host)::equalsIgnoreCase)) {
            throw new ApiException(
                    403,
                    "HOST",
                    "The console does not answer under this host name. Add the name to"
                            + " console.hosts.");
        }
    }

    /**
     * Accepts only calls of the console's own page. A browser sends JSON to another origin only if
     * that origin agrees, and the console never does.
     */
    void checkOrigin(HttpCall call) throws ApiException {
        String host = call.header("Host").orElse("");
        String origin = call.header("Origin").orElse("");
        // A proxy may end TLS, so a page from https:// can call by plain text.
        boolean same =
                origin.equalsIgnoreCase("https://" + host)
                        || (!call.secure() && origin.equalsIgnoreCase("http://" + host));
        if (!same
                || !call.isPost()
                || !call.header("Content-Type").orElse("").equals("application/json")) {
            throw new ApiException(
                    403,
                    "ORIGIN",
                    "The console only answers its own page. A proxy must pass the Host header"
                            + " unchanged.");
        }
    }
}
