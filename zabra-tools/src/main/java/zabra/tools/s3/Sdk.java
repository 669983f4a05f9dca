package zabra.tools.s3;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** What AWS's SDK does for us. No message of its failures contains a secret. Thread-safe. */
public interface Sdk {
    /** Returns the request's headers with those of the signature. */
    Map<String, String> sign(Request request, Key key, String region);

    /** The settings of a profile, from the contents of the two files. Empty if they lack it. */
    Map<String, String> profile(String name, String credentials, String config) throws IOException;

    /** Runs a {@code credential_process}, again whenever its key is about to expire. */
    Key.Source process(String command);

    /** The role of an ECS task, or EKS Pod Identity. The SDK reads its variables itself. */
    Key.Source container();

    /** The role of an EC2 machine, from this metadata service or the usual one. */
    Key.Source machine(Optional<String> endpoint);
}
