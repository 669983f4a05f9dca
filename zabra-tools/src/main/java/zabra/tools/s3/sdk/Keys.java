package zabra.tools.s3.sdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;
import zabra.json.EditedLines;
import zabra.tools.s3.Retries;
import zabra.tools.settings.WrongSettingException;

/**
 * Gives the key for each request. The first source that is set up counts. The SDK's own chain would
 * go on after a failure, to another identity. Thread-safe.
 */
final class Keys implements AwsCredentialsProvider {
    private static final List<String> PARTS =
            List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");
    private static final String TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String NO_KEY =
            "S3 needs a key. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or"
                    + " a role (docs/s3.md)";

    private interface Source {
        AwsCredentials get() throws IOException;
    }

    private final Variables variables;
    private final Retries retries;
    private final Source source;
    private volatile AwsCredentials last;
    private volatile String webToken = "";
    private String lastFailure = "";

    /** Fails unless it finds the first key. */
    Keys(Variables variables, Profile profile, BucketAddress store, Retries retries)
            throws IOException {
        this.variables = variables;
        this.retries = retries;
        source = choose(profile, store);
        last = source.get();
    }

    /** If the source fails, its file may be half written, and the last key may still be valid. */
    @Override
    public synchronized AwsCredentials resolveCredentials() {
        try {
            last = source.get();
            lastFailure = "";
        } catch (IOException e) {
            if (!lastFailure.equals(e.getMessage())) {
                retries.notes().accept("The last key for S3 stays in use: " + e.getMessage());
            }
            lastFailure = String.valueOf(e.getMessage());
        }
        return last;
    }

    List<String> secrets() {
        return List.of(token(last), last.secretAccessKey());
    }

    private static String token(AwsCredentials key) {
        return key instanceof AwsSessionCredentials session ? session.sessionToken() : "";
    }

    private Source choose(Profile profile, BucketAddress store) throws IOException {
        Optional<Path> directory = variables.get("ZABRA_S3_KEY_DIR").map(Path::of);
        if (directory.isPresent() && !mounted(directory.get()).stream().allMatch(String::isBlank)) {
            return () ->
                    key(
                            mounted(directory.get()),
                            text -> new IOException(directory.get() + ": " + text));
        }
        if (variables.first(PARTS.get(0), PARTS.get(1)).isPresent()) {
            AwsCredentials key =
                    key(
                            PARTS.stream().map(name -> variables.get(name).orElse("")).toList(),
                            WrongSettingException::new);
            return () -> key;
        }
        if (variables.get(TOKEN_FILE).isPresent()) {
            return webIdentity(Transport.to(store.sts(), variables));
        }
        if (profile.keys().isPresent()) {
            String name = "the profile " + profile.name();
            return () ->
                    ask(
                            name,
                            profile.keys().orElseThrow(() -> new IOException(name + " has no key")),
                            reason("its key, its role or its credential_process does not work"));
        }
        if (variables
                .first(
                        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                .isPresent()) {
            AwsCredentialsProvider container = ContainerCredentialsProvider.builder().build();
            return () ->
                    ask(
                            "the role of the container",
                            container,
                            reason("the address, the token or the answer is not valid"));
        }
        Optional<String> service = variables.get("AWS_EC2_METADATA_SERVICE_ENDPOINT");
        // Another store does not know the role of an EC2 machine, and must not get its token.
        if (variables.get("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("true")
                || (service.isEmpty() && !store.isAws())) {
            throw directory.isPresent()
                    ? new IOException(directory.get() + " has no key. " + NO_KEY)
                    : profile.lacks(NO_KEY);
        }
        AwsCredentialsProvider machine =
                InstanceProfileCredentialsProvider.builder().endpoint(service.orElse(null)).build();
        return () ->
                ask(
                        "the role of the machine",
                        machine,
                        reason("the metadata service gives no key")
                                .andThen(text ->
                                        text
                                                + ". If the machine has no role, S3 needs another"
                                                + " key (docs/s3.md)"));
    }

    /** The files of a Kubernetes secret, read until they do not change meanwhile. */
    private static List<String> mounted(Path directory) throws IOException {
        List<String> before = List.of();
        while (true) {
            List<String> parts = new ArrayList<>();
            for (String name : PARTS) {
                Path file = directory.resolve(name);
                boolean absent = Files.notExists(file) || Files.isRegularFile(directory);
                parts.add(absent ? "" : Profile.read(file));
            }
            if (parts.equals(before)) {
                return parts;
            }
            before = parts;
        }
    }

    /**
     * Removes invisible characters around the parts, and refuses what an HTTP header cannot hold.
     */
    private static AwsCredentials key(List<String> parts, Function<String, IOException> failure)
            throws IOException {
        String id = EditedLines.strip(parts.get(0));
        String secret = EditedLines.strip(parts.get(1));
        String token = EditedLines.strip(parts.get(2));
        if (id.isEmpty() || secret.isEmpty()) {
            throw failure.apply("the key has no " + PARTS.get(id.isEmpty() ? 0 : 1));
        }
        if ((id + token).chars().anyMatch(Character::isISOControl)) {
            throw failure.apply("the key's ID or session token contains a line break");
        }
        return token.isEmpty()
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, token);
    }

    private Source webIdentity(Transport sts) {
        AwsCredentialsProvider role =
                StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                        .stsClient(
                                Call.configure(StsClient.builder(), sts.timeout())
                                        .httpClient(sts.client())
                                        .endpointOverride(sts.endpoint().forSdk())
                                        .credentialsProvider(AnonymousCredentialsProvider.create())
                                        .build())
                        .refreshRequest(this::webRequest)
                        .build();
        Failures failures = new Failures(sts, "", () -> List.of(webToken));
        String hint = variables.get("AWS_ROLE_ARN").isEmpty() ? ". AWS_ROLE_ARN is not set" : "";
        return () ->
                ask("the role of the web identity", role, failure -> failures.text(failure) + hint);
    }

    /** Kubernetes renews the token in the file. MinIO needs no role. */
    private AssumeRoleWithWebIdentityRequest webRequest() {
        try {
            webToken = Profile.read(Path.of(variables.get(TOKEN_FILE).orElseThrow())).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return AssumeRoleWithWebIdentityRequest.builder()
                .webIdentityToken(webToken)
                .roleArn(variables.get("AWS_ROLE_ARN").orElse(null))
                .roleSessionName(variables.get("AWS_ROLE_SESSION_NAME").orElse("zabra"))
                .build();
    }

    /** Failures lose their causes, which can quote a token or an answer. */
    @SuppressWarnings("UnusedException")
    private AwsCredentials ask(
            String name, AwsCredentialsProvider provider, Function<Throwable, String> reason)
            throws IOException {
        try {
            AwsCredentials key =
                    new Call(name, retries, retries.limit(), reason)
                            .run(provider::resolveCredentials);
            return key(
                    List.of(key.accessKeyId(), key.secretAccessKey(), token(key)),
                    text -> new IOException(name + ": " + text));
        } catch (ExecutionException e) {
            throw new IOException(name + ": " + reason.apply(e.getCause()));
        }
    }

    /** Shows only what cannot be a secret. */
    private static Function<Throwable, String> reason(String otherwise) {
        return failure ->
                Failures.cause(failure, SdkServiceException.class)
                        .map(answer ->
                                ("HTTP status " + answer.statusCode() + " " + Failures.code(answer))
                                        .strip())
                        .or(() ->
                                Failures.cause(failure, UnknownHostException.class)
                                        .map(e -> "unknown host " + e.getMessage()))
                        .or(() ->
                                Failures.cause(failure, SocketException.class)
                                        .map(Throwable::getMessage))
                        .or(() ->
                                Failures.cause(failure, SocketTimeoutException.class)
                                        .map(Throwable::getMessage))
                        .orElse(otherwise);
    }
}
