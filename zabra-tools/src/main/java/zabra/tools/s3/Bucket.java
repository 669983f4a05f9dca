package zabra.tools.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** An S3 bucket, with the settings that docs/s3.md describes. Thread-safe. */
public final class Bucket {
    private static final int NOT_FOUND = 404;

    /** An object in a listing. */
    public record Item(String key, long bytes) {}

    /**
     * A part of a listing.
     *
     * @param next asks for the next page; empty after the last
     */
    public record Page(List<Item> items, Optional<String> next) {}

    private final String name;
    private final Retries retries;
    private final Sdk sdk;
    private final BucketAddress address;
    private final Routes routes;
    private final Keys keys;
    private final Map<String, String> uploadHeaders;

    /** Checks the settings, and finds the first key. It sends nothing to the store. */
    public Bucket(String name, Map<String, String> environment, Retries retries)
            throws IOException {
        this.name = name;
        this.retries = retries;
        Variables variables = new Variables(environment);
        sdk = SdkLoader.sdk();
        Profile profile = new Profile(sdk, variables);
        address = BucketAddress.of(name, variables, profile);
        routes = new Routes(address, variables, retries.notes());
        uploadHeaders = uploadHeaders(variables);
        keys = new Keys(sdk, variables, profile, address, InstantSource.system());
        retries.repeat(describe(""), keys::get);
    }

    private static Map<String, String> uploadHeaders(Variables variables) throws IOException {
        Map<String, String> headers = new HashMap<>();
        headers.put("Content-Type", "application/octet-stream");
        Optional<String> kmsKey =
                variables.matching("\\p{Graph}+", "the ID or ARN of a key", "ZABRA_S3_SSE_KMS_KEY");
        kmsKey.ifPresent(id -> headers.put("x-amz-server-side-encryption-aws-kms-key-id", id));
        variables
                .matching(
                        kmsKey.isEmpty() ? "AES256|aws:kms(:dsse)?" : "aws:kms(:dsse)?",
                        "aws:kms, aws:kms:dsse, or AES256 without ZABRA_S3_SSE_KMS_KEY",
                        "ZABRA_S3_SSE")
                .or(() -> kmsKey.map(_ -> "aws:kms"))
                .ifPresent(method -> headers.put("x-amz-server-side-encryption", method));
        return headers;
    }

    /** Lists up to 1,000 objects whose keys begin with the prefix, in ascending order. */
    public Page list(String prefix, Optional<String> next) throws IOException {
        Map<String, String> query =
                new HashMap<>(Map.of("list-type", "2", "max-keys", "1000", "prefix", prefix));
        next.ifPresent(token -> query.put("continuation-token", token));
        String path = address.path().isEmpty() ? "/" : address.path();
        Request request =
                new Request("GET", address.endpoint(), path, query, Map.of(), new byte[0]);
        Xml document = Xml.parse(send(prefix, request, _ -> false).body());
        Optional<Page> page = document.find("ListBucketResult").flatMap(list -> page(list, prefix));
        if (page.isEmpty() || (next.isPresent() && page.get().next().equals(next))) {
            throw new IOException(
                    describe(prefix) + ": the answer of " + address.endpoint() + " is no listing");
        }
        return page.get();
    }

    private static Optional<Page> page(Xml list, String prefix) {
        List<Item> items = new ArrayList<>();
        for (Xml object : list.all("Contents")) {
            String key = object.text("Key");
            String size = object.text("Size");
            if (!key.startsWith(prefix) || !size.matches("\\d{1,18}")) {
                return Optional.empty();
            }
            items.add(new Item(key, Long.parseLong(size)));
        }
        if (!list.text("IsTruncated").equals("true")) {
            return Optional.of(new Page(items, Optional.empty()));
        }
        String next = list.text("NextContinuationToken");
        return next.isEmpty() ? Optional.empty() : Optional.of(new Page(items, Optional.of(next)));
    }

    /** It always sends {@code Content-MD5}, which a bucket with Object Lock requires. */
    public void put(String key, byte[] content) throws IOException {
        Map<String, String> headers = new HashMap<>(uploadHeaders);
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(content);
            headers.put("Content-MD5", Base64.getEncoder().encodeToString(digest));
        } catch (NoSuchAlgorithmException e) {
            // Java may lack MD5 in its FIPS mode. The signature still protects the content.
        }
        send(key, request("PUT", key, content).withHeaders(headers), _ -> false);
    }

    /** Throws {@link NoSuchFileException} if there is no such object. */
    public byte[] get(String key) throws IOException {
        Answer answer = send(key, request("GET", key, new byte[0]), Bucket::isAbsent);
        if (!answer.isSuccess()) {
            throw new NoSuchFileException(describe(key), null, "no such object (NoSuchKey)");
        }
        return answer.body();
    }

    /** The object may be absent. Throws {@link Refusal} if a lock or a policy keeps it. */
    public void delete(String key) throws IOException {
        send(key, request("DELETE", key, new byte[0]), Bucket::isAbsent);
    }

    /** A 404 with another code, or from a proxy, says nothing about the object. */
    private static boolean isAbsent(Answer answer) {
        return answer.status() == NOT_FOUND && answer.code().equals("NoSuchKey");
    }

    public String describe(String key) {
        return "s3://" + name + "/" + key;
    }

    private Request request(String method, String key, byte[] body) {
        String path = address.path() + "/" + Request.encodePath(key);
        return new Request(method, address.endpoint(), path, Map.of(), Map.of(), body);
    }

    private Answer send(String key, Request request, Predicate<Answer> tolerated)
            throws IOException {
        try {
            return retries.repeat(
                    describe(key), () -> routes.send(route -> attempt(request, tolerated, route)));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (Refusal e) {
            throw new Refusal(describe(key) + ": " + e.getMessage());
        } catch (IOException e) {
            throw new IOException(describe(key) + ": " + e.getMessage(), e);
        }
    }

    private Answer attempt(Request request, Predicate<Answer> tolerated, Routes.Route route)
            throws IOException {
        Key key = keys.get();
        Answer answer =
                route.transport().send(request.withHeaders(sdk.sign(request, key, route.region())));
        if (answer.isSuccess() || tolerated.test(answer)) {
            return answer;
        }
        throw answer.failure(advice(answer, route.region()), key.secrets());
    }

    private static String advice(Answer answer, String signed) {
        String region =
                answer.region().isEmpty()
                        ? Xml.parse(answer.body()).text("Region")
                        : answer.region();
        if (region.matches("[\\w-]{1,40}") && !region.equals(signed)) {
            return "Set AWS_REGION=" + region;
        }
        return switch (answer.code()) {
            case "SecondLevelDomainForbidden",
                    "PathStyleDomainForbidden",
                    "VirtualHostDomainRequired" ->
                    "Set ZABRA_S3_ADDRESSING=host";
            case "RequestTimeTooSkewed" -> "Correct the clock of this machine";
            default -> "";
        };
    }
}
