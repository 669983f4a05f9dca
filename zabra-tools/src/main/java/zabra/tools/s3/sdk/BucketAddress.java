package zabra.tools.s3.sdk;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import software.amazon.awssdk.services.sts.endpoints.StsEndpointProvider;
import zabra.tools.settings.WrongSettingException;

/** Finds the addresses of a bucket and of its STS, with the SDK's rules. It sends no request. */
final class BucketAddress {
    private static final String USUAL_REGION = "us-east-1";
    private static final String REGION = "[^\\s/,]+";
    private static final String A_REGION = "the name of a region, such as eu-west-1";

    private final Variables variables;
    private final Variables profile;
    private final Optional<Endpoint> named;
    private final String region;
    private final boolean fips;
    private final boolean dualStack;

    BucketAddress(Variables variables, Profile files, Consumer<String> notes) throws IOException {
        this.variables = variables;
        // AWS's tools prefer the second. That would move an existing backup to another store.
        Optional<Endpoint> given = variables.endpoint("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3");
        profile = given.isPresent() ? ifReadable(files) : files.settings();
        named = given.isPresent() ? given : profile.endpoint("s3.endpoint_url", "endpoint_url");
        Optional<String> found =
                variables
                        .matching(REGION, A_REGION, "AWS_REGION", "AWS_DEFAULT_REGION")
                        .or(() -> profile.get("region").filter(name -> name.matches(REGION)));
        // A forgotten endpoint alone must not send a backup to somebody's bucket at AWS.
        if (named.isEmpty() && found.filter(name -> name.matches("[a-z0-9-]+")).isEmpty()) {
            throw files.lacks(
                    "S3 needs the environment variable AWS_ENDPOINT_URL, or AWS_REGION for AWS"
                            + " itself");
        }
        region = found.orElse(USUAL_REGION);
        fips = isOn("AWS_USE_FIPS_ENDPOINT", "use_fips_endpoint", notes);
        dualStack = isOn("AWS_USE_DUALSTACK_ENDPOINT", "use_dualstack_endpoint", notes);
    }

    /** Variables that name a store need no profile. If the key does, {@link Keys} reports that. */
    private static Variables ifReadable(Profile files) {
        try {
            return files.settings();
        } catch (IOException e) {
            return new Variables(Map.of());
        }
    }

    private boolean isOn(String variable, String property, Consumer<String> notes) {
        boolean on =
                Boolean.parseBoolean(
                        variables.get(variable).or(() -> profile.get(property)).orElse(""));
        if (on && named.isPresent()) {
            notes.accept(
                    (variables.get(variable).isPresent() ? variable : property)
                            + " is ignored, because the endpoint "
                            + named.get()
                            + " is given");
        }
        return on && named.isEmpty();
    }

    String region() {
        return region;
    }

    boolean isAws() {
        return named.map(Endpoint::isAws).orElse(true);
    }

    /** The address to which the key of an object is appended. */
    Endpoint of(String bucket) throws IOException {
        Optional<Boolean> inHost =
                variables
                        .matching("host|path", "host or path", "ZABRA_S3_ADDRESSING")
                        .map("host"::equals);
        if (inHost.orElse(false)
                && (named.filter(Endpoint::isAddress).isPresent()
                        || !bucket.matches("[a-z0-9.-]+"))) {
            throw new WrongSettingException(
                    "ZABRA_S3_ADDRESSING=host needs a host name in the endpoint, and a bucket with"
                            + " only small letters, digits and . -");
        }
        // The rules refuse some regions of other stores, whose address has no region anyway.
        return resolved(
                S3EndpointProvider.defaultProvider()
                        .resolveEndpoint(rules ->
                                rules.bucket(bucket)
                                        .region(Region.of(named.isEmpty() ? region : USUAL_REGION))
                                        .endpoint(
                                                named.map(url -> url.forSdk().toString())
                                                        .orElse(null))
                                        .forcePathStyle(!inHost.orElse(named.isEmpty()))
                                        .useFips(fips)
                                        .useDualStack(dualStack)));
    }

    /** Other stores are their own STS. A token goes to AWS only if the bucket is there. */
    Endpoint sts() throws IOException {
        Optional<Endpoint> given = variables.endpoint("AWS_ENDPOINT_URL_STS");
        given = given.isPresent() ? given : profile.endpoint("sts.endpoint_url");
        if (given.isPresent()) {
            return given.get();
        }
        if (isAws()) {
            return resolved(
                    StsEndpointProvider.defaultProvider()
                            .resolveEndpoint(rules ->
                                    rules.region(Region.of(region))
                                            .useFips(fips)
                                            .useDualStack(dualStack)));
        }
        return variables
                .endpoint("AWS_ENDPOINT_URL")
                .orElseThrow(() ->
                        new WrongSettingException(
                                "the store is not at AWS, so a role needs AWS_ENDPOINT_URL_STS"));
    }

    private static Endpoint resolved(
            CompletableFuture<software.amazon.awssdk.endpoints.Endpoint> result)
            throws IOException {
        try {
            return Endpoint.parse(
                    "the endpoint", Endpoint.real(result.join().endpointUrl().toUri().toString()));
        } catch (CompletionException e) {
            throw (IOException)
                    new WrongSettingException(
                                    "the settings give no address: " + e.getCause().getMessage())
                            .initCause(e);
        }
    }
}
