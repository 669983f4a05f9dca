package zabra.tools.s3;

import java.io.IOException;
import java.util.Optional;

/**
 * Where the requests for a bucket go.
 *
 * @param path empty if the host names the bucket, otherwise {@code /BUCKET}
 */
record BucketAddress(Endpoint endpoint, String path, String region) {
    static final String USUAL_REGION = "us-east-1";

    private static final String REGION = "[^\\s/,]+";
    private static final String A_REGION = "the name of a region, such as eu-west-1";

    static BucketAddress of(String bucket, Variables variables, Profile profile)
            throws IOException {
        // AWS's tools prefer the second. That would move a backup of Zabra 0.2.0 to another store.
        Optional<Endpoint> named = variables.endpoint("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3");
        Optional<String> region =
                variables.matching(REGION, A_REGION, "AWS_REGION", "AWS_DEFAULT_REGION");
        if (named.isEmpty()) {
            Variables settings = profile.settings();
            named = settings.endpoint("endpoint_url");
            region = region.isPresent() ? region : settings.matching(REGION, A_REGION, "region");
        }
        // A forgotten endpoint alone must not send a backup to somebody's bucket at AWS.
        if (named.isEmpty() && region.filter(name -> name.matches("[a-z0-9-]+")).isEmpty()) {
            throw new IOException(
                    "S3 needs the environment variable AWS_ENDPOINT_URL, or AWS_REGION for AWS"
                            + " itself");
        }
        String signed = region.orElse(USUAL_REGION);
        Endpoint endpoint = named.orElse(Endpoint.ofAws("s3", signed));
        // AWS's certificates do not cover a bucket with a dot in its name.
        boolean usual = named.isEmpty() && bucket.matches("[a-z0-9-]+");
        boolean inHost =
                variables
                        .matching("host|path", "host or path", "ZABRA_S3_ADDRESSING")
                        .map("host"::equals)
                        .orElse(usual);
        if (!inHost) {
            return new BucketAddress(endpoint, "/" + bucket, signed);
        }
        if (endpoint.isAddress() || !bucket.matches("[a-z0-9.-]+")) {
            throw new IOException(
                    "ZABRA_S3_ADDRESSING=host needs a host name in the endpoint, and a bucket with"
                            + " only small letters, digits and . -");
        }
        return new BucketAddress(
                new Endpoint(endpoint.scheme(), bucket + "." + endpoint.host(), endpoint.port()),
                "",
                signed);
    }
}
