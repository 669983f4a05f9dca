package zabra.tools.s3.sdk;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import zabra.tools.s3.Key;
import zabra.tools.s3.Request;
import zabra.tools.s3.Sdk;

/** Signs requests and asks for the keys of roles, with AWS's SDK. */
public final class AwsSdk implements Sdk {
    private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();

    /**
     * It signs the whole body, without the chunks and trailing checksums that some stores refuse.
     */
    @Override
    public Map<String, String> sign(Request request, Key key, String region) {
        SdkHttpRequest.Builder unsigned =
                SdkHttpRequest.builder()
                        .method(SdkHttpMethod.fromValue(request.method()))
                        .protocol(request.endpoint().scheme())
                        .host(request.endpoint().host())
                        .port(request.endpoint().port())
                        .encodedPath(request.path());
        request.query().forEach(unsigned::putRawQueryParameter);
        request.headers().forEach(unsigned::putHeader);
        AwsCredentialsIdentity identity =
                key.token().isEmpty()
                        ? AwsCredentialsIdentity.create(key.id(), key.secret())
                        : AwsSessionCredentialsIdentity.create(key.id(), key.secret(), key.token());
        SignRequest<AwsCredentialsIdentity> signing =
                SignRequest.builder(identity)
                        .request(unsigned.build())
                        .payload(() -> new ByteArrayInputStream(request.body()))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .build();
        Map<String, String> headers = new HashMap<>();
        signer.sign(signing)
                .request()
                .forEachHeader((name, values) -> headers.put(name, values.getFirst()));
        return headers;
    }

    @Override
    public Map<String, String> profile(String name, String credentials, String config)
            throws IOException {
        try {
            return ProfileFile.aggregator()
                    .addFile(file(credentials, ProfileFile.Type.CREDENTIALS))
                    .addFile(file(config, ProfileFile.Type.CONFIGURATION))
                    .build()
                    .profile(name)
                    .map(Profile::properties)
                    .orElse(Map.of());
        } catch (RuntimeException e) {
            // These messages name a line, and do not show it.
            throw new IOException(e.getMessage(), e);
        }
    }

    private static ProfileFile file(String content, ProfileFile.Type type) {
        return ProfileFile.builder().content(content).type(type).build();
    }

    @Override
    public Key.Source process(String command) {
        return keys(
                ProcessCredentialsProvider.builder().command(List.of("sh", "-c", command)).build(),
                "it has failed, or has printed no key");
    }

    @Override
    public Key.Source container() {
        return keys(
                ContainerCredentialsProvider.builder().build(),
                "the address, the token or the answer is not valid");
    }

    @Override
    public Key.Source machine(Optional<String> endpoint) {
        InstanceProfileCredentialsProvider.Builder builder =
                InstanceProfileCredentialsProvider.builder();
        endpoint.ifPresent(builder::endpoint);
        return keys(builder.build(), "the metadata service gives no key");
    }

    /** Failures lose their causes, which can quote a token or an answer. */
    @SuppressWarnings("UnusedException")
    private static Key.Source keys(AwsCredentialsProvider provider, String otherwise) {
        return () -> {
            try {
                AwsCredentials key = provider.resolveCredentials();
                return Key.of(
                        key.accessKeyId(),
                        key.secretAccessKey(),
                        key instanceof AwsSessionCredentials session ? session.sessionToken() : "");
            } catch (RuntimeException e) {
                throw new IOException(reason(e).orElse(otherwise));
            }
        };
    }

    private static Optional<String> reason(Throwable failure) {
        return switch (failure) {
            case null -> Optional.empty();
            case SdkServiceException e -> Optional.of("HTTP status " + e.statusCode());
            case UnknownHostException e -> Optional.of("unknown host " + e.getMessage());
            case SocketException _, SocketTimeoutException _ ->
                    Optional.ofNullable(failure.getMessage());
            default -> reason(failure.getCause());
        };
    }
}
