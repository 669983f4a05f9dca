package zabra.tools.s3.sdk;

import java.io.IOException;
import java.util.Map;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;

/** Puts a bucket together from the settings. */
public final class SdkOpener implements Bucket.Opener {
    @Override
    public Bucket open(String name, Map<String, String> environment, Retries retries)
            throws IOException {
        Variables variables = new Variables(environment);
        Profile profile = new Profile(variables);
        BucketAddress address = new BucketAddress(variables, profile, retries.notes());
        Route route = new Route(Transport.to(address.of(name), variables), address.region());
        Keys keys = new Keys(variables, profile, address, retries);
        return new SdkBucket(name, route, keys, variables, retries);
    }
}
