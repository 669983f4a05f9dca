package zabra.tools.s3.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.tools.backup.BackupMetrics;
import zabra.tools.backup.BackupStart;
import zabra.tools.data.Ticker;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;
import zabra.tools.s3.sdk.FakeS3.Reply;
import zabra.tools.settings.WrongSettingException;

final class KeysTest extends WithFakeS3 {
    private static final byte[] BYTES = {1};
    private static final Instant FAR = Instant.parse("2999-01-01T00:00:00Z");
    private static final FakeS3.Key OF_ROLE = new FakeS3.Key("role", "role-secret", "role-token");
    private static final String ROLE_JSON =
            """
            {"Version": 1, "AccessKeyId": "role", "SecretAccessKey": "role-secret",
             "Token": "role-token", "SessionToken": "role-token", "Expiration": "2999-01-01T00:00:00Z"}
            """;

    private Path file(String variable, String content) throws IOException {
        Path file = Files.writeString(home.resolve(variable), content);
        environment.put(variable, file.toString());
        return file;
    }

    @Test
    void aMissingKeyFailsAtOnce() {
        assertThatThrownBy(this::open).hasMessageStartingWith("S3 needs a key. Set AWS_ACCESS_KEY");
        environment.put("AWS_ACCESS_KEY_ID", "id");
        assertThatThrownBy(this::open).hasMessage("the key has no AWS_SECRET_ACCESS_KEY");
        assertThat(s3.seen).isEmpty();
        assertThat(pauses).isEmpty();
    }

    /** An empty value removes the variable, and {@code ~} is an absent file. */
    @ParameterizedTest
    @CsvSource({
        "true, AWS_ROLE_ARN=r",
        "true, AWS_ACCESS_KEY_ID=id",
        "true, AWS_ENDPOINT_URL=",
        "true, AWS_ENDPOINT_URL=s3.test",
        "true, AWS_REGION=a/b",
        "true, ZABRA_S3_ADDRESSING=host",
        "true, AWS_ACCESS_KEY_ID=id AWS_SECRET_ACCESS_KEY=s ZABRA_S3_SSE=yes",
        "true, AWS_ENDPOINT_URL=http://s3.test HTTP_PROXY=socks5://p.test",
        "false, ZABRA_S3_KEY_DIR=~",
        "false, AWS_WEB_IDENTITY_TOKEN_FILE=~",
        "false, AWS_SHARED_CREDENTIALS_FILE=~",
        "false, AWS_PROFILE=late",
        "false, AWS_CONFIG_FILE=~ AWS_ENDPOINT_URL=",
        "false, AWS_CA_BUNDLE=~ AWS_ENDPOINT_URL=https://s3.test",
    })
    void aFileThatMayComeLaterIsNoWrongSetting(boolean wrong, String variables) {
        for (String variable : variables.replace("~", home + "/late").split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        assertThatThrownBy(this::open)
                .isInstanceOf(IOException.class)
                .matches(e -> (e instanceof WrongSettingException) == wrong);
    }

    @Test
    void aBackupWaitsForStsAndStartsNoMoreThreadsMeanwhile() throws Exception {
        s3.key = OF_ROLE;
        s3.fixed.put("/", new Reply(503, ""));
        file("AWS_WEB_IDENTITY_TOKEN_FILE", "pod.token");
        List<String> said = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        Ticker ticker =
                () -> {
                    if (failures.size() == 3) {
                        answerAsSts(FAR);
                    }
                };
        Retries few = new Retries(Duration.ZERO, () -> now, _ -> Duration.ZERO, notes::add);

        BackupStart.waiting(ticker, new BackupMetrics(() -> now, failures::add), said::add)
                .get(() -> Bucket.open("b", environment, few))
                .put("k", BYTES);

        assertThat(failures).hasSize(3);
        assertThat(said).singleElement().asString().contains("cannot begin yet", "503");
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("sdk-ScheduledExecutor"));
    }

    @Test
    void followsAMountedSecretAndPrefersItToVariables() throws IOException {
        setKey();
        environment.put("ZABRA_S3_KEY_DIR", home.toString());
        open().put("k", BYTES);

        environment.put("AWS_SESSION_TOKEN", "of an older key");
        Bucket bucket = null;
        for (String id : new String[] {"one", "two"}) {
            s3.key = new FakeS3.Key(id, id + "-secret", "");
            Files.writeString(home.resolve("AWS_ACCESS_KEY_ID"), id + "\n");
            Files.writeString(home.resolve("AWS_SECRET_ACCESS_KEY"), id + "-secret\n");
            bucket = bucket == null ? open() : bucket;
            bucket.put("k", BYTES);
        }
    }

    @Test
    void followsAProfileAndKeepsItsKeyWhileItsFileIsWritten() throws IOException {
        String profile = "[backup]\naws_access_key_id = %s\naws_secret_access_key = %s\n";
        environment.put("AWS_PROFILE", "backup");
        Path file = file("AWS_SHARED_CREDENTIALS_FILE", profile.formatted("id", "very-secret"));
        Bucket bucket = open();
        bucket.put("k", BYTES);

        s3.key = new FakeS3.Key("di", "next-secret", "");
        Files.writeString(file, profile.formatted("di", "next-secret"));
        bucket.put("k", BYTES);

        Files.writeString(file, "[backup]\nnext-secret");
        assertThat(bucket.get("k")).isEqualTo(BYTES);
        assertThat(notes).singleElement().asString().contains("line 2").doesNotContain("secret");
    }

    @Test
    void runsTheProcessOfAProfile() throws IOException {
        s3.key = OF_ROLE;
        Path output = Files.writeString(home.resolve("output"), ROLE_JSON);
        file("AWS_CONFIG_FILE", "[default]\ncredential_process = cat '" + output + "'\n");
        open().put("k", BYTES);

        Files.writeString(output, "role-secret");
        assertThatThrownBy(this::open)
                .isNotInstanceOf(WrongSettingException.class)
                .hasMessage(
                        "the profile default: its key, its role or its credential_process does not"
                                + " work");
    }

    @Test
    void doesNotUseTheKeyOfAProfileInPlaceOfItsRole() throws IOException {
        file(
                "AWS_CONFIG_FILE",
                "[default]\nrole_arn=r\naws_access_key_id=id\naws_secret_access_key=very-secret\n");
        assertThatThrownBy(this::open).hasMessageContaining("has role_arn");
    }

    private void answerAsSts(Instant end) {
        s3.fixed.put(
                "/",
                new Reply(
                        200,
                        """
                        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>
                        <Credentials><AccessKeyId>role</AccessKeyId><Expiration>%s</Expiration>
                        <SecretAccessKey>role-secret</SecretAccessKey>
                        <SessionToken>role-token</SessionToken></Credentials>
                        </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                        """
                                .formatted(end)));
    }

    @Test
    void takesTheRoleOfAWebIdentity() throws IOException {
        s3.key = OF_ROLE;
        answerAsSts(FAR);
        file("AWS_WEB_IDENTITY_TOKEN_FILE", "pod.token\n");
        environment.put("AWS_ROLE_ARN", "arn:aws:iam::1:role/backup");
        open().put("k", BYTES);
        assertThat(FakeS3.form(s3.seen.getFirst().body()))
                .containsEntry("Action", "AssumeRoleWithWebIdentity")
                .containsEntry("RoleArn", "arn:aws:iam::1:role/backup")
                .containsEntry("WebIdentityToken", "pod.token");

        Reply error = Reply.error(400, "InvalidIdentityToken", "pod.token has expired");
        s3.fixed.put(
                "/",
                new Reply(
                        400,
                        "<ErrorResponse>" + new String(error.body(), UTF_8) + "</ErrorResponse>"));
        assertThatThrownBy(this::open)
                .hasMessage("the role of the web identity: InvalidIdentityToken: *** has expired");
    }

    @Test
    void renewsThatKeyWithTheNewTokenAndKeepsItWhileStsIsAway() throws IOException {
        s3.key = OF_ROLE;
        // The SDK reads the real clock, and renews a key in its last minute.
        answerAsSts(Instant.now().plusSeconds(50));
        Path token = file("AWS_WEB_IDENTITY_TOKEN_FILE", "one");
        Bucket bucket = open();
        Files.writeString(token, "two");
        bucket.put("k", BYTES);
        assertThat(s3.seen).anyMatch(seen -> seen.body().contains("WebIdentityToken=two"));

        s3.fixed.put("/", new Reply(503, ""));
        assertThat(bucket.get("k")).isEqualTo(BYTES);
    }

    /** The SDK takes these properties in place of the variables of the real environment. */
    @Test
    void takesTheRoleOfAContainer() throws IOException {
        s3.key = OF_ROLE;
        s3.fixed.put("/v1/credentials", new Reply(200, ROLE_JSON));
        Path token = Files.writeString(home.resolve("token"), "pod.token");
        environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", s3.url() + "/v1/credentials");
        System.setProperty("aws.containerServiceEndpoint", s3.url());
        System.setProperty("aws.containerCredentialsFullUri", s3.url() + "/v1/credentials");
        System.setProperty("aws.containerAuthorizationTokenFile", token.toString());
        try {
            open().put("k", BYTES);
            assertThat(s3.seen.getFirst().headers().getFirst("Authorization"))
                    .isEqualTo("pod.token");

            Files.writeString(token, "pod\ntoken");
            assertThatThrownBy(this::open)
                    .hasMessageStartingWith("the role of the container: ")
                    .hasMessageNotContaining("pod");
        } finally {
            System.getProperties()
                    .keySet()
                    .removeIf(name -> name.toString().startsWith("aws.container"));
        }
    }

    @Test
    void takesTheRoleOfTheMachine() throws IOException {
        s3.key = OF_ROLE;
        String roles = "/latest/meta-data/iam/security-credentials/";
        s3.fixed.put("/latest/api/token", new Reply(200, "imds-token"));
        s3.fixed.put(roles, new Reply(200, "backup"));
        s3.fixed.put(roles + "backup", new Reply(200, ROLE_JSON));
        environment.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", s3.url());
        environment.remove("AWS_EC2_METADATA_DISABLED");
        // Even a bug must not reach the real metadata service.
        System.setProperty("aws.ec2MetadataServiceEndpoint", s3.url() + "/other");
        System.setProperty("aws.disableEc2Metadata", "false");
        try {
            open().put("k", BYTES);
            assertThat(s3.seen.get(1).headers().getFirst("x-aws-ec2-metadata-token"))
                    .isEqualTo("imds-token");

            s3.fixed.put(roles, new Reply(404, ""));
            assertThatThrownBy(this::open)
                    .isNotInstanceOf(WrongSettingException.class)
                    .hasMessageStartingWith("the role of the machine: ")
                    .hasMessageNotContaining("AWS_ACCESS_KEY_ID");
            assertThat(pauses).isEmpty();

            // The store is not AWS, so a forgotten key must not lead to its metadata service.
            s3.seen.clear();
            environment.remove("AWS_EC2_METADATA_SERVICE_ENDPOINT");
            assertThatThrownBy(this::open).hasMessageStartingWith("S3 needs a key.");
            assertThat(s3.seen).isEmpty();
        } finally {
            System.clearProperty("aws.disableEc2Metadata");
            System.clearProperty("aws.ec2MetadataServiceEndpoint");
        }
    }
}
