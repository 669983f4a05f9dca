package zabra.tools.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gets the key of a role from STS, for a pod's token. It renews the key at half its life. */
final class WebIdentity implements Key.Source {
    static final String TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";

    private static final Duration MARGIN = Duration.ofMinutes(1);

    private final Variables variables;
    private final InstantSource clock;
    private final Endpoint sts;
    private final Transport transport;
    private Key key;
    private Instant renewal = Instant.MIN;
    private Instant expiry = Instant.MIN;

    WebIdentity(Variables variables, BucketAddress store, InstantSource clock) throws IOException {
        this.variables = variables;
        this.clock = clock;
        sts = endpoint(variables, store);
        transport = Transport.to(sts, variables);
    }

    /** Other stores are their own STS. The token goes to AWS only if the bucket is there. */
    static Endpoint endpoint(Variables variables, BucketAddress store) throws IOException {
        Optional<Endpoint> named = variables.endpoint("AWS_ENDPOINT_URL_STS");
        if (named.isPresent()) {
            return named.get();
        }
        if (store.endpoint().isAws()) {
            return Endpoint.ofAws("sts", store.region());
        }
        return variables
                .endpoint("AWS_ENDPOINT_URL")
                .orElseThrow(() ->
                        new IOException(
                                "the store is not at AWS, so "
                                        + TOKEN_FILE
                                        + " needs AWS_ENDPOINT_URL_STS"));
    }

    @Override
    public synchronized Key get() throws IOException {
        Instant now = clock.instant();
        if (!now.isBefore(renewal)) {
            try {
                renew(now);
            } catch (IOException e) {
                if (!now.plus(MARGIN).isBefore(expiry)) {
                    throw e;
                }
                renewal = now.plus(MARGIN);
            }
        }
        return key;
    }

    private void renew(Instant now) throws IOException {
        Path file = Path.of(variables.get(TOKEN_FILE).orElseThrow());
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException("cannot read the file " + file);
        }
        String token = new String(Files.readAllBytes(file), UTF_8).strip();
        Map<String, String> form = new HashMap<>();
        form.put("Action", "AssumeRoleWithWebIdentity");
        form.put("Version", "2011-06-15");
        form.put("WebIdentityToken", token);
        form.put("RoleSessionName", variables.get("AWS_ROLE_SESSION_NAME").orElse("zabra"));
        variables.get("AWS_ROLE_ARN").ifPresent(role -> form.put("RoleArn", role));
        Map<String, String> headers =
                Map.of("Content-Type", "application/x-www-form-urlencoded", "Accept", "text/xml");
        byte[] body = Request.encodeForm(form).getBytes(UTF_8);
        Answer answer = transport.send(new Request("POST", sts, "/", Map.of(), headers, body));
        if (!answer.isSuccess()) {
            throw answer.failure(
                    form.containsKey("RoleArn") ? "" : "AWS_ROLE_ARN is not set", List.of(token));
        }
        Xml result = Xml.parse(answer.body());
        try {
            Instant end = Instant.parse(result.text("Expiration").strip());
            key =
                    Key.of(
                            result.text("AccessKeyId"),
                            result.text("SecretAccessKey"),
                            result.text("SessionToken"));
            expiry = end;
            renewal = now.plus(Duration.between(now, end).dividedBy(2));
        } catch (DateTimeParseException e) {
            throw new IOException("the answer of " + sts + " has no key", e);
        }
    }
}
