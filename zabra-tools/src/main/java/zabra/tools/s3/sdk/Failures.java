package zabra.tools.s3.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import zabra.protocol.Printable;
import zabra.storage.FailureText;

/**
 * Puts the SDK's failures into words, with the cure.
 *
 * @param where the server, and the proxy on the way
 * @param region the one in the signature
 * @param secrets of the request, since a server may repeat them
 */
record Failures(Transport where, String region, Supplier<List<String>> secrets) {
    private static final int REASON_LENGTH_MAX = 500;
    private static final int CAUSES_MAX = 20;
    private static final Pattern REGION = Pattern.compile("<Region>([\\w-]{1,40})</Region>");

    private static final int TOO_LARGE = 413;
    private static final String SIZE_ADVICE =
            ". The store or a proxy may limit the size of a request. A backup uploads objects of"
                    + " about 8 MiB, so allow 16 MiB";

    /** Java's words for a connection that the server closes during an upload. */
    private static final Pattern CUT_UPLOAD =
            Pattern.compile("Error writing (request body )?to server");

    /** Those from 520 on come from Cloudflare, in front of a store. */
    private static final Set<Integer> PASSING_STATUSES =
            Set.of(408, 429, 500, 502, 503, 504, 509, 520, 521, 522, 523, 524);

    /** Whether the failure may end by itself. The SDK knows more such failures of AWS. */
    static boolean isOutage(Throwable failure) {
        return failure instanceof AwsServiceException answer
                ? PASSING_STATUSES.contains(answer.statusCode())
                        || code(answer).equals("OperationAborted")
                : !isLasting(failure);
    }

    /** Whether another attempt is useless, although the SDK repeats each failed connection. */
    static boolean isLasting(Throwable failure) {
        return cause(failure, CertificateException.class).isPresent()
                || cause(failure, HttpRetryException.class).isPresent()
                || cause(failure, IOException.class)
                        .map(Throwable::getMessage)
                        .filter(text -> text.matches("(?s)Unable to tunnel.*HTTP/\\S+ 4.*"))
                        .isPresent();
    }

    static <T> Optional<T> cause(Throwable failure, Class<T> kind) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }

    /** The store's name for the error; empty if it gives none. */
    static String code(Throwable failure) {
        return failure instanceof AwsServiceException answer && answer.awsErrorDetails() != null
                ? Objects.requireNonNullElse(answer.awsErrorDetails().errorCode(), "")
                : "";
    }

    String text(Throwable failure) {
        if (cause(failure, CertificateException.class).isPresent()) {
            return "the certificate of "
                    + where
                    + " is not accepted. For a private authority, name its PEM file in"
                    + " AWS_CA_BUNDLE";
        }
        if (failure instanceof AwsServiceException answer && answer.awsErrorDetails() != null) {
            AwsErrorDetails error = answer.awsErrorDetails();
            boolean named = !code(answer).isEmpty();
            String message = named ? Objects.requireNonNullElse(error.errorMessage(), "") : "";
            return printable(
                            (named ? code(answer) : "HTTP status " + answer.statusCode())
                                    + (message.isEmpty() ? "" : ": " + message))
                    + advice(error);
        }
        if (failure instanceof ApiCallAttemptTimeoutException) {
            return where + ": no answer in time";
        }
        String reason =
                cause(failure, HttpRetryException.class)
                        .map(refusal -> "HTTP status " + refusal.responseCode())
                        .or(() -> cause(failure, IOException.class).map(FailureText::of))
                        .orElseGet(() ->
                                failure instanceof SdkException own
                                        ? own.rawMessage()
                                        : FailureText.of(failure));
        if (CUT_UPLOAD.matcher(String.valueOf(reason)).find()) {
            return where + ": the connection was closed during an upload" + SIZE_ADVICE;
        }
        boolean unconnected =
                cause(failure, ConnectException.class).isPresent()
                        || cause(failure, UnknownHostException.class).isPresent();
        return where
                + ": "
                + printable(String.valueOf(reason))
                + where.proxy()
                        .filter(_ -> unconnected)
                        .map(proxy ->
                                ". The proxy takes no connection. Check "
                                        + proxy.variable()
                                        + ", or add the host to NO_PROXY")
                        .orElse("");
    }

    private String printable(String reason) {
        String text = reason.replaceFirst("\\.$", "");
        for (String secret : secrets.get()) {
            text = secret.isEmpty() ? text : text.replace(secret, "***");
        }
        return Printable.line(text.substring(0, Math.min(text.length(), REASON_LENGTH_MAX)));
    }

    private String advice(AwsErrorDetails error) {
        Matcher inBody =
                REGION.matcher(
                        error.rawResponse() == null
                                ? ""
                                : new String(error.rawResponse().asByteArray(), UTF_8));
        String right =
                error.sdkHttpResponse()
                        .firstMatchingHeader("x-amz-bucket-region")
                        .filter(name -> name.matches("[\\w-]{1,40}"))
                        .orElseGet(() -> inBody.find() ? inBody.group(1) : region);
        if (!right.equals(region)) {
            return ". Set AWS_REGION=" + right;
        }
        return switch (String.valueOf(error.errorCode())) {
            case "SecondLevelDomainForbidden",
                    "PathStyleDomainForbidden",
                    "VirtualHostDomainRequired" ->
                    ". Set ZABRA_S3_ADDRESSING=host";
            case "RequestTimeTooSkewed" -> ". Correct the clock of this machine";
            default -> error.sdkHttpResponse().statusCode() == TOO_LARGE ? SIZE_ADVICE : "";
        };
    }
}
