package zabra.network.http;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import zabra.json.JsonReader;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.TlsContext;

/**
 * Asks Kubernetes how many replicas a StatefulSet is to have. Kubernetes gives each pod the address
 * of its API in the environment, and files that let its service account ask. Waits for seconds;
 * thread-safe.
 */
public final class KubernetesApi {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final HttpClient.Limits LIMITS = new HttpClient.Limits(5_000, 5_000, 65_536);
    private static final int FORBIDDEN = 403;

    private final String server;
    private final Path account;

    /**
     * @param server {@code https://host:port}
     * @param account the directory with {@code token}, {@code namespace} and {@code ca.crt}
     */
    public KubernetesApi(String server, Path account) {
        this.server = server;
        this.account = account;
    }

    /**
     * The API of the cluster in which this process runs.
     *
     * @throws IOException if it runs in no pod, or in one that may not use the API
     */
    public static KubernetesApi ofThisPod(Map<String, String> environment) throws IOException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        if (host == null) {
            throw new IOException(
                    "this process does not run in a pod: KUBERNETES_SERVICE_HOST is not set");
        }
        if (!Files.isReadable(ACCOUNT.resolve("token"))) {
            throw new IOException(
                    "this pod has no token of a service account: set"
                            + " automountServiceAccountToken to true");
        }
        return new KubernetesApi(
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port, ACCOUNT);
    }

    /**
     * How many replicas the StatefulSet in this pod's namespace is to have.
     *
     * @throws IOException if Kubernetes does not say it
     */
    public int replicas(String statefulSet) throws IOException {
        String namespace = Files.readString(account.resolve("namespace")).strip();
        String path =
                "/apis/apps/v1/namespaces/%s/statefulsets/%s/scale"
                        .formatted(namespace, statefulSet);
        URI page = URI.create(server + path);
        if (!(JsonReader.read(get(page)) instanceof Map<?, ?> scale
                && scale.get("spec") instanceof Map<?, ?> spec)) {
            throw new IOException(page + " has no spec");
        }
        if (spec.isEmpty()) {
            return 0; // Kubernetes omits a 0, and replicas is the only field of this spec.
        }
        if (spec.get("replicas") instanceof Integer replicas && replicas >= 0) {
            return replicas;
        }
        throw new IOException(page + " has no valid number in spec.replicas");
    }

    private String get(URI page) throws IOException {
        // Trust only the authority of the cluster.
        StoreOptions authority = StoreOptions.of("ca.crt", account.resolve("ca.crt"));
        SSLContext tls =
                server.startsWith("https:") ? TlsContext.anonymous(Optional.of(authority)) : null;
        // Kubernetes replaces the token from time to time.
        String token = Files.readString(account.resolve("token")).strip();
        Map<String, String> headers =
                Map.of("Authorization", "Bearer " + token, "Accept", "application/json");
        HttpAnswer answer = HttpClient.get(page, tls, headers, LIMITS);
        if (answer.isOk()) {
            return answer.text();
        }
        String hint =
                ": the service account of this pod needs a role that may get statefulsets/scale";
        throw new IOException(
                page + " answers " + answer.status() + (answer.status() == FORBIDDEN ? hint : ""));
    }
}
