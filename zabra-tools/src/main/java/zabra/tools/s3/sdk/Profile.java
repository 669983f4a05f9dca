package zabra.tools.s3.sdk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import zabra.json.EditedLines;
import zabra.tools.settings.WrongSettingException;

/** A profile in AWS's files {@code credentials} and {@code config}. It follows their changes. */
final class Profile {
    private final Optional<String> chosen;
    private final Path credentials;
    private final Path config;
    private final boolean named;
    private List<String> contents = List.of();
    private Variables settings;
    private AwsCredentialsProvider keys;

    Profile(Variables variables) {
        chosen = variables.get("AWS_PROFILE");
        Path usual = Path.of(variables.get("HOME").orElse(System.getProperty("user.home")), ".aws");
        credentials =
                variables
                        .get("AWS_SHARED_CREDENTIALS_FILE")
                        .map(Path::of)
                        .orElse(usual.resolve("credentials"));
        config = variables.get("AWS_CONFIG_FILE").map(Path::of).orElse(usual.resolve("config"));
        named =
                variables
                        .first("AWS_PROFILE", "AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE")
                        .isPresent();
    }

    String name() {
        return chosen.orElse("default");
    }

    /** The failure for a setting that is nowhere. A file that the user has named may still come. */
    IOException lacks(String message) {
        return named ? new IOException(message) : new WrongSettingException(message);
    }

    /** With the profile's section {@code services}. Empty if the default profile is absent. */
    synchronized Variables settings() throws IOException {
        List<String> now =
                List.of(
                        Files.exists(credentials) ? read(credentials) : "",
                        Files.exists(config) ? read(config) : "");
        if (!now.equals(contents)) {
            ProfileFile files = parse(now.getFirst(), now.getLast());
            Map<String, String> all = new HashMap<>();
            files.profile(name()).ifPresent(profile -> all.putAll(profile.properties()));
            Optional.ofNullable(all.get("services"))
                    .flatMap(section -> files.getSection("services", section))
                    .ifPresent(services -> all.putAll(services.properties()));
            settings = new Variables(all);
            keys =
                    ProfileCredentialsProvider.builder()
                            .profileFile(files)
                            .profileName(name())
                            .build();
            contents = now;
        }
        if (chosen.isPresent() && settings.all().isEmpty()) {
            throw new IOException(
                    "AWS_PROFILE names %s, which is neither in %s nor in %s"
                            .formatted(name(), credentials, config));
        }
        return settings;
    }

    private ProfileFile parse(String keyText, String configText) throws IOException {
        try {
            return ProfileFile.aggregator()
                    .addFile(file(keyText, ProfileFile.Type.CREDENTIALS))
                    .addFile(file(configText, ProfileFile.Type.CONFIGURATION))
                    .build();
        } catch (RuntimeException e) {
            // These messages name a line, and do not show it.
            throw new IOException(credentials + " or " + config + ": " + e.getMessage(), e);
        }
    }

    private static ProfileFile file(String content, ProfileFile.Type type) {
        return ProfileFile.builder().content(content).type(type).build();
    }

    static String read(Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException("cannot read the file " + file);
        }
        return EditedLines.asciiText(Files.readAllBytes(file));
    }

    /** Empty if the profile says nothing about keys. */
    synchronized Optional<AwsCredentialsProvider> keys() throws IOException {
        Variables now = settings();
        // For a role the SDK would call AWS, without the endpoint, the proxy and the authorities.
        Optional<String> login =
                now.first("role_arn", "sso_session", "sso_start_url", "login_session");
        if (login.isPresent()) {
            throw new WrongSettingException(
                    "the profile %1$s has %2$s, which Zabra does not support. Use a profile with credential_process = aws configure export-credentials --profile %1$s"
                            .formatted(name(), login.get()));
        }
        return now.first("credential_process", "aws_access_key_id", "aws_secret_access_key")
                .map(_ -> keys);
    }
}
