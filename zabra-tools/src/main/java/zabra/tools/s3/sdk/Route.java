package zabra.tools.s3.sdk;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.services.s3.S3Client;

/** The way to a bucket: its connections, and the region in the signature. */
record Route(Transport transport, String region) {
    /** The transport ends a silent request. This ends one with less than 40 kbit/s for 8 MiB. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(30);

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
