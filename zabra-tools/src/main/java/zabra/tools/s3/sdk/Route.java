package zabra.tools.s3.sdk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.services.s3.S3Client;

/** One way to a bucket: its connections, and the region in the signature. */
record Route(Transport transport, String region) {
    /** The transport ends a silent request. This ends one with less than 40 kbit/s for 8 MiB. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(30);

    /**
     * The ways to try, the best first. With an endpoint in a variable, Zabra 0.3.0 ignored the
     * profile's region, and 0.2.0 also {@code AWS_DEFAULT_REGION} and the proxy variables. These
     * are often set for other programs, so the routes without them follow.
     */
    static List<Route> all(
            Endpoint bucket, String region, Variables variables, Consumer<String> notes)
            throws IOException {
        String usual = BucketAddress.USUAL_REGION;
        String withoutProfile =
                variables.get("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3").isEmpty()
                        ? region
                        : variables.get("AWS_REGION", "AWS_DEFAULT_REGION").orElse(usual);
        boolean asOldest =
                variables.get("AWS_ENDPOINT_URL").isPresent()
                        && variables.get("AWS_ACCESS_KEY_ID").isPresent();
        Transport direct = Transport.direct(bucket, variables);
        Transport transport = direct;
        try {
            transport = direct.through(Proxies.choose(bucket, variables));
        } catch (IOException e) {
            if (!asOldest) {
                throw e;
            }
            notes.accept(e.getMessage() + ". It is ignored");
        }
        return Stream.of(
                        new Route(transport, region),
                        new Route(transport, withoutProfile),
                        new Route(direct, variables.get("AWS_REGION").orElse(usual)))
                .limit(asOldest ? 3 : 2)
                .distinct()
                .toList();
    }

    /** Some stores refuse the SDK's newer checksums, its chunks, or {@code Expect}. */
    S3Client client(AwsCredentialsProvider keys) {
        var address =
                software.amazon.awssdk.endpoints.Endpoint.builder()
                        .endpointUrl(
                                software.amazon.awssdk.endpoints.EndpointUrl.fromUri(
                                        transport.endpoint().forSdk()))
                        .build();
        return Call.configure(S3Client.builder(), ATTEMPT_TIMEOUT)
                .httpClient(transport.client())
                .credentialsProvider(keys)
                .endpointOverride(transport.endpoint().server().forSdk())
                .endpointProvider(_ -> CompletableFuture.completedFuture(address))
                .putAuthScheme(new Signature(region))
                .disableS3ExpressSessionAuth(true)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(
                        s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .build();
    }
}
