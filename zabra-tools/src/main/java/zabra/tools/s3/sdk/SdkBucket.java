package zabra.tools.s3.sdk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;

/** A bucket that the SDK's client serves. Thread-safe. */
final class SdkBucket implements Bucket {
    /** A policy or a storage class can keep back a single object. */
    private static final Set<String> ABOUT_ONE_OBJECT =
            Set.of("AccessDenied", "InvalidObjectState");

    /** A page of a listing, and those after it. */
    private record Listing(ListObjectsV2Response page, Iterator<ListObjectsV2Response> rest) {
        static Listing of(Iterator<ListObjectsV2Response> pages) {
            return new Listing(pages.next(), pages);
        }
    }

    private final String name;
    private final Retries retries;
    private final Keys keys;
    private final PutObjectRequest upload;
    private final Route route;
    private final Failures failures;
    private S3Client client;

    SdkBucket(String name, Route route, Keys keys, Variables variables, Retries retries)
            throws IOException {
        this.name = name;
        this.route = route;
        this.keys = keys;
        this.retries = retries;
        failures = new Failures(route.transport(), route.region(), keys::secrets);
        Optional<String> kmsKey =
                variables.matching("\\p{Graph}+", "the ID or ARN of a key", "ZABRA_S3_SSE_KMS_KEY");
        Optional<String> method =
                variables.matching(
                        kmsKey.isEmpty() ? "AES256|aws:kms(:dsse)?" : "aws:kms(:dsse)?",
                        "aws:kms, aws:kms:dsse, or AES256 without ZABRA_S3_SSE_KMS_KEY",
                        "ZABRA_S3_SSE");
        upload =
                PutObjectRequest.builder()
                        .bucket(name)
                        .ssekmsKeyId(kmsKey.orElse(null))
                        .serverSideEncryption(method.orElse(kmsKey.isEmpty() ? null : "aws:kms"))
                        .build();
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        var request =
                ListObjectsV2Request.builder().bucket(name).prefix(prefix).maxKeys(1000).build();
        Listing listing =
                send(prefix, s3 -> Listing.of(s3.listObjectsV2Paginator(request).iterator()));
        String token = "";
        while (true) {
            ListObjectsV2Response page = listing.page();
            if (!isListing(page, prefix, token)) {
                throw new IOException(
                        "%s: the answer of %s is no listing"
                                .formatted(describe(prefix), route.transport()));
            }
            for (S3Object object : page.contents()) {
                visitor.visit(
                        object.key(),
                        object.size(),
                        Objects.requireNonNullElse(object.storageClassAsString(), ""));
            }
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return;
            }
            token = page.nextContinuationToken();
            Iterator<ListObjectsV2Response> rest = listing.rest();
            listing = send(prefix, _ -> Listing.of(rest));
        }
    }

    /** The SDK takes any XML, such as a proxy's page, for an empty listing. */
    private static boolean isListing(ListObjectsV2Response page, String prefix, String lastToken) {
        String next = page.nextContinuationToken();
        return (page.isTruncated() != null || page.name() != null || page.hasContents())
                && (!Boolean.TRUE.equals(page.isTruncated())
                        || (next != null && !next.isEmpty() && !next.equals(lastToken)))
                && page.contents().stream()
                        .allMatch(object ->
                                object.size() != null
                                        && object.key() != null
                                        && object.key().startsWith(prefix));
    }

    @Override
    public void put(String key, byte[] content) throws IOException {
        PutObjectRequest request = upload.toBuilder().key(key).contentMD5(md5(content)).build();
        RequestBody body =
                RequestBody.fromContentProvider(
                        ContentStreamProvider.fromByteArrayUnsafe(content),
                        content.length,
                        "application/octet-stream");
        send(key, s3 -> s3.putObject(request, body));
    }

    /** A bucket with Object Lock requires it. */
    private static String md5(byte[] content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(content));
        } catch (NoSuchAlgorithmException e) {
            // Java may lack MD5 in its FIPS mode. The signature still protects the content.
            return null;
        }
    }

    @Override
    public byte[] get(String key) throws IOException {
        return send(key, s3 -> s3.getObject(get -> get.bucket(name).key(key), (_, in) -> all(in)));
    }

    /** The SDK's own way needs half as much heap again. */
    private static byte[] all(InputStream in) {
        try {
            return in.readAllBytes();
        } catch (IOException e) {
            throw RetryableException.create("the download has ended early", e);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            send(key, s3 -> s3.deleteObject(delete -> delete.bucket(name).key(key)));
        } catch (NoSuchFileException e) {
            // Some stores report that the object is gone already.
        }
    }

    @Override
    public String describe(String key) {
        return "s3://" + name + "/" + key;
    }

    private <T> T send(String key, Function<S3Client, T> request) throws IOException {
        try {
            return new Call(describe(key), retries, retries.limit(), failures::text)
                    .run(() -> request.apply(client()));
        } catch (ExecutionException e) {
            throw failure(key, e.getCause());
        }
    }

    /** Builds the client in the thread of a {@link Call}, whose class loader finds the SDK. */
    private synchronized S3Client client() {
        if (client == null) {
            client = route.client(keys);
        }
        return client;
    }

    /** The result has no cause, because a cause can quote a secret. */
    private IOException failure(String key, Throwable failure) {
        String code = Failures.code(failure);
        // A 404 with another code, or from a proxy, says nothing about the object.
        if (code.equals("NoSuchKey")) {
            return new NoSuchFileException(describe(key), null, "no such object (NoSuchKey)");
        }
        String reason = failures.text(failure);
        return ABOUT_ONE_OBJECT.contains(code)
                ? new AccessDeniedException(describe(key), null, reason)
                : new IOException(describe(key) + ": " + reason);
    }
}
