package zabra.tools.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the key for each request. The first source that is set up counts: its failure never leads
 * to another identity. Thread-safe.
 */
final class Keys implements Key.Source {
    private static final List<String> PARTS =
            List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");
    private static final String NO_KEY =
            "S3 needs a key. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or"
                    + " a role (docs/s3.md)";

    private final Sdk sdk;
    private final Variables variables;
    private final Profile profile;
    private final BucketAddress store;
    private final InstantSource clock;
    private Key.Source source;

    Keys(Sdk sdk, Variables variables, Profile profile, BucketAddress store, InstantSource clock) {
        this.sdk = sdk;
        this.variables = variables;
        this.profile = profile;
        this.store = store;
        this.clock = clock;
    }

    /** If a source that has worked fails, that is an outage: its file may be half written. */
    @Override
    public synchronized Key get() throws IOException {
        if (source == null) {
            Key.Source chosen = choose();
            Key key = chosen.get();
            source = chosen;
            return key;
        }
        try {
            return source.get();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw new Outage(e.getMessage());
        }
    }

    /** The key in the files of a Kubernetes secret. Variables would keep their first values. */
    private Optional<Key> mounted() throws IOException {
        Optional<Path> directory = variables.get("ZABRA_S3_KEY_DIR").map(Path::of);
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        List<String> parts = read(directory.get());
        if (!parts.equals(read(directory.get()))) {
            throw new Outage("the key in " + directory.get() + " is being replaced");
        }
        return parts.stream().allMatch(String::isBlank)
                ? Optional.empty()
                : Optional.of(named(directory.get().toString(), () -> key(parts)).get());
    }

    private static List<String> read(Path directory) throws IOException {
        List<String> parts = new ArrayList<>();
        for (String name : PARTS) {
            try {
                parts.add(new String(Files.readAllBytes(directory.resolve(name)), UTF_8));
            } catch (NoSuchFileException e) {
                parts.add("");
            } catch (AccessDeniedException e) {
                throw new IOException("cannot read the file " + directory.resolve(name), e);
            }
        }
        return parts;
    }

    private static Key key(List<String> parts) throws IOException {
        return Key.of(parts.get(0), parts.get(1), parts.get(2));
    }

    private Key.Source choose() throws IOException {
        if (mounted().isPresent()) {
            return () ->
                    mounted().orElseThrow(() -> new IOException("ZABRA_S3_KEY_DIR has no key"));
        }
        if (variables.first(PARTS.get(0), PARTS.get(1)).isPresent()) {
            Key key = key(PARTS.stream().map(name -> variables.get(name).orElse("")).toList());
            return () -> key;
        }
        if (variables.get(WebIdentity.TOKEN_FILE).isPresent()) {
            return named("the role of the web identity", new WebIdentity(variables, store, clock));
        }
        if (profile.key().isPresent()) {
            return () -> profile.key().orElseThrow(() -> new IOException("the profile has no key"));
        }
        if (variables
                .first(
                        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                .isPresent()) {
            return named("the role of the container", sdk.container());
        }
        Optional<String> service = variables.get("AWS_EC2_METADATA_SERVICE_ENDPOINT");
        // Another store does not know the role of an EC2 machine, and must not get its token.
        if (variables.get("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("true")
                || (service.isEmpty() && !store.endpoint().isAws())) {
            throw new IOException(NO_KEY);
        }
        return named(NO_KEY + ". The role of the machine", sdk.machine(service));
    }

    private static Key.Source named(String name, Key.Source source) {
        return () -> {
            try {
                return source.get();
            } catch (InterruptedIOException e) {
                throw e;
            } catch (Outage e) {
                throw new Outage(name + ": " + e.getMessage());
            } catch (IOException e) {
                throw new IOException(name + ": " + e.getMessage(), e);
            }
        };
    }
}
