package zabra.tools.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A profile in AWS's files {@code credentials} and {@code config}. It follows their changes. */
final class Profile {
    private final Sdk sdk;
    private final Optional<String> chosen;
    private final Path credentials;
    private final Path config;
    private List<String> contents = List.of();
    private Variables settings;
    private Optional<Key.Source> process = Optional.empty();

    Profile(Sdk sdk, Variables variables) {
        this.sdk = sdk;
        chosen = variables.get("AWS_PROFILE");
        Path usual = Path.of(variables.get("HOME").orElse(System.getProperty("user.home")), ".aws");
        credentials =
                variables
                        .get("AWS_SHARED_CREDENTIALS_FILE")
                        .map(Path::of)
                        .orElse(usual.resolve("credentials"));
        config = variables.get("AWS_CONFIG_FILE").map(Path::of).orElse(usual.resolve("config"));
    }

    /** Empty if the default profile does not exist. */
    synchronized Variables settings() throws IOException {
        List<String> now = List.of(read(credentials), read(config));
        if (!now.equals(contents)) {
            try {
                Map<String, String> found =
                        sdk.profile(chosen.orElse("default"), now.getFirst(), now.getLast());
                settings = new Variables(found);
            } catch (IOException e) {
                throw new IOException(credentials + " or " + config + ": " + e.getMessage(), e);
            }
            process = settings.get("credential_process").map(sdk::process);
            contents = now;
        }
        if (chosen.isPresent() && settings.all().isEmpty()) {
            throw new IOException(
                    "AWS_PROFILE names %s, which is neither in %s nor in %s"
                            .formatted(chosen.get(), credentials, config));
        }
        return settings;
    }

    private static String read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException("cannot read the file " + file);
        }
        return new String(Files.readAllBytes(file), UTF_8).replace("\uFEFF", "");
    }

    /** Empty if the profile says nothing about keys. */
    synchronized Optional<Key> key() throws IOException {
        Variables now = settings();
        String name = "the profile " + chosen.orElse("default");
        Optional<String> unsupported =
                now.first("role_arn", "sso_session", "sso_start_url", "login_session");
        if (unsupported.isPresent()) {
            throw new IOException(
                    name
                            + " has "
                            + unsupported.get()
                            + ", which Zabra does not support. Use a profile with"
                            + " credential_process = aws configure export-credentials --profile "
                            + chosen.orElse("default"));
        }
        try {
            if (process.isPresent()) {
                return Optional.of(process.get().get());
            }
            if (now.first("aws_access_key_id", "aws_secret_access_key").isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    Key.of(
                            now.get("aws_access_key_id").orElse(""),
                            now.get("aws_secret_access_key").orElse(""),
                            now.get("aws_session_token").orElse("")));
        } catch (IOException e) {
            String part = process.isPresent() ? "credential_process of " : "";
            throw new IOException(part + name + ": " + e.getMessage(), e);
        }
    }
}
