package zabra.tools.s3.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;
import zabra.tools.backup.ObjectStore;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.sdk.FakeS3.Reply;

final class BucketTest extends WithFakeS3 {
    private static final byte[] BYTES = {1, 2, 3};
    private static final Reply BUSY = Reply.error(503, "SlowDown", "Reduce your request rate.");

    @BeforeEach
    void useAKey() {
        setKey();
    }

    @Test
    void keepsObjectsAndSendsNoNewerChecksum() throws IOException {
        ObjectStore store = ObjectStore.open("s3://b/folder", environment);
        store.put("a/1", BYTES);
        store.put("a/2", new byte[0]);
        store.put("c/1", BYTES);
        assertThat(store.get("a/1")).isEqualTo(BYTES);
        assertThat(store.list("a/")).containsExactly("a/1", "a/2");
        assertThat(list(open(), "")).startsWith("folder/a/1 3").hasSize(3);
        store.delete("a/1");
        store.delete("a/1");
        assertThatThrownBy(() -> store.get("a/1")).isInstanceOf(NoSuchFileException.class);
        assertThat(s3.seen.stream().flatMap(seen -> seen.headers().keySet().stream()))
                .noneMatch(name ->
                        name.matches(
                                "(?i).*(checksum|trailer|encoding|encryption|expect|sdk|-te).*"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://store.test:80, path, http://store.test/bucket/k",
        "http://store.test:9000/, '', http://store.test:9000/bucket/k",
        "http://store_1.test:9000, '', http://store_1.test:9000/bucket/k",
        "http://store.test/gate/, '', http://store.test/gate/bucket/k",
        "http://Store.test, host, http://bucket.store.test/k"
    })
    void signsWhatItSendsThroughAProxy(String endpoint, String addressing, String target)
            throws IOException {
        environment.put("HTTP_PROXY", s3.url().replace("//", "//user:p%40ss@"));
        environment.remove("AWS_ENDPOINT_URL");
        environment.put("AWS_ENDPOINT_URL_S3", endpoint);
        environment.put("ZABRA_S3_ADDRESSING", addressing);
        Bucket bucket = Bucket.open("bucket", environment, retries());
        bucket.put("k", BYTES);
        assertThat(list(bucket, "k")).hasSize(1);
        assertThat(s3.seen.getFirst().target()).isEqualTo(target);
        assertThat(s3.seen.getFirst().headers().getFirst("Proxy-Authorization"))
                .isEqualTo("Basic dXNlcjpwQHNz");
    }

    @Test
    void ignoresWhiteSpaceAroundValuesAndShowsNoSecret() throws IOException {
        s3.key = new FakeS3.Key("id", "very-secret", "session-token");
        s3.region = "eu-west-1";
        environment.put("AWS_SESSION_TOKEN", "session-token");
        environment.put("AWS_DEFAULT_REGION", "eu-west-1");
        environment.replaceAll((_, value) -> " " + value + "\r\n");
        open().put("k", BYTES);

        s3.next.add(Reply.error(400, "InvalidToken", "session-token is not valid."));
        assertThatThrownBy(() -> open().get("k"))
                .hasMessage("s3://b/k: InvalidToken: *** is not valid");
        environment.put("AWS_SESSION_TOKEN", "session\ntoken");
        assertThatThrownBy(this::open)
                .hasMessage("the key's ID or session token contains a line break");
        assertThatThrownBy(() -> ObjectStore.open("s3://id:very-secret@b", environment))
                .hasMessageStartingWith("s3://***@b: expected");
    }

    @Test
    void sortsWhatTheStoreListsByTime() throws IOException {
        String object = "<Contents><Key>a/%d</Key><Size>1</Size></Contents>";
        s3.next.add(
                new Reply(
                        200,
                        "<ListBucketResult>"
                                + (object + object).formatted(2, 1)
                                + "</ListBucketResult>"));
        assertThat(ObjectStore.open("s3://b", environment).list("")).containsExactly("a/1", "a/2");
    }

    /** The SDK takes the property in place of the variable of the real environment. */
    @Test
    void anEmptyVariableOfTheSdkDoesNoHarm() throws IOException {
        System.setProperty("aws.maxAttempts", "");
        try {
            open().put("k", BYTES);
        } finally {
            System.clearProperty("aws.maxAttempts");
        }
    }

    @Test
    void asksForEncryption() throws IOException {
        environment.put("ZABRA_S3_SSE", "AES256");
        open().put("k", BYTES);
        assertThat(s3.seen.getLast().headers().getFirst("x-amz-server-side-encryption"))
                .isEqualTo("AES256");
        environment.put("ZABRA_S3_SSE_KMS_KEY", "alias/backups");
        assertThatThrownBy(this::open).hasMessageStartingWith("ZABRA_S3_SSE must be");
        environment.remove("ZABRA_S3_SSE");
        open().put("k", BYTES);
        Headers headers = s3.seen.getLast().headers();
        assertThat(headers.getFirst("x-amz-server-side-encryption")).isEqualTo("aws:kms");
        assertThat(headers.getFirst("x-amz-server-side-encryption-aws-kms-key-id"))
                .isEqualTo("alias/backups");
    }

    @Test
    void waitsForAStoreThatIsAwayAndSaysSo() throws IOException {
        Bucket bucket = open();
        bucket.put("k", BYTES);
        s3.next.addAll(Collections.nCopies(9, BUSY));
        assertThat(bucket.get("k")).isEqualTo(BYTES);
        assertThat(pauses)
                .extracting(Duration::toMillis)
                .containsExactly(125L, 250L, 500L, 1000L, 2000L, 4000L, 8000L, 8000L, 8000L);
        assertThat(notes)
                .startsWith("s3://b/k: SlowDown: Reduce your request rate. Trying again in 1 s")
                .endsWith("The store answers again");
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 520, 524})
    void repeatsWhatAGatewayHasFailedToPassOn(int status) throws IOException {
        s3.next.add(new Reply(status, "<html>error code: " + status));
        open().put("k", BYTES);
        assertThat(s3.seen).hasSize(2);
    }

    @Test
    void aRefusedLoginIsNotRepeated() {
        s3.next.add(new Reply(401, ""));
        assertThatThrownBy(() -> open().put("k", BYTES)).hasMessageEndingWith("HTTP status 401");
        assertThat(s3.seen).hasSize(1);
    }

    @Test
    void takesTheRegionOfAProfile() throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(".aws")).resolve("config"),
                "[default]\nregion = my_zone\n");
        s3.region = "my_zone";
        open().put("k", BYTES);
        assertThat(s3.seen).hasSize(1);
    }

    @Test
    void givesUpAfterTwoMinutes() throws IOException {
        s3.fixed.put("/b/k", BUSY);
        assertThatThrownBy(() -> open().get("k")).hasMessageStartingWith("s3://b/k: SlowDown");
        assertThat(pauses.stream().reduce(Duration.ZERO, Duration::plus))
                .isBetween(Duration.ofSeconds(120), Duration.ofSeconds(128));
    }

    @Test
    void aRunningBackupTriesThreeTimes() {
        s3.fixed.put("/b/k", BUSY);
        assertThatThrownBy(() -> ObjectStore.open("s3://b", environment).get("k"))
                .hasMessageContaining("SlowDown");
        assertThat(s3.seen).hasSize(3);
    }

    @Test
    void aRefusalOfTheSizeNamesTheSizeOfTheObjects() {
        s3.next.add(Reply.error(413, "EntityTooLarge", "Too large"));
        assertThatThrownBy(() -> open().put("k", BYTES))
                .hasMessageContainingAll("Too large", "8 MiB");
    }

    @Test
    void aWrongKeyOrALockFailsAtOnce() {
        s3.next.add(Reply.error(403, "AccessDenied", "The object is protected by a lock"));
        assertThatThrownBy(() -> open().delete("k")).isInstanceOf(AccessDeniedException.class);
        environment.put("AWS_SECRET_ACCESS_KEY", "wrong");
        assertThatThrownBy(() -> open().put("k", BYTES))
                .hasMessage("s3://b/k: SignatureDoesNotMatch: Check your key");
        assertThat(s3.seen).hasSize(2);
    }

    @Test
    void aMissingBucketIsNoMissingObject() {
        s3.fixed.put("/b/k", Reply.error(404, "NoSuchBucket", ""));
        assertThatThrownBy(() -> open().get("k")).isExactlyInstanceOf(IOException.class);
        assertThatThrownBy(() -> open().delete("k")).hasMessage("s3://b/k: NoSuchBucket");
    }

    @Test
    void namesTheRightRegion() {
        s3.next.add(new Reply(400, "<Error><Code>Wrong</Code><Region>eu-west-1</Region></Error>"));
        assertThatThrownBy(() -> open().get("k")).hasMessageEndingWith("Set AWS_REGION=eu-west-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>Log in</html>",
                "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
                "<ListBucketResult><Contents><Key>k</Key></Contents></ListBucketResult>",
                "<!DOCTYPE a [<!ENTITY b 'c'>]><ListBucketResult/>"
            })
    void anotherAnswerIsNoEmptyListing(String answer) {
        s3.next.add(new Reply(200, answer));
        assertThatThrownBy(() -> list(open(), "")).hasMessageEndingWith("is no listing");
    }

    @Test
    void neitherIsAListingThatIsCutOff() {
        s3.fixed.put("/b", new Reply(200, "<ListBucketResult><Contents>"));
        assertThatThrownBy(() -> list(open(), "")).hasMessageContaining("Could not parse XML");
    }

    @Test
    void aRefusedRequestTakesNoOtherRoute() {
        environment.put("AWS_DEFAULT_REGION", "eu-west-1");
        assertThatThrownBy(() -> open().put("k", BYTES)).isInstanceOf(IOException.class);
        assertThat(s3.seen).hasSize(1);
    }

    @Test
    void aStoppedProxyIsNamedWithItsVariables() throws IOException {
        environment.put("AWS_ENDPOINT_URL", "http://store.test");
        environment.put("HTTP_PROXY", "http://127.0.0.1:" + OwnPorts.next());
        Bucket bucket = open();
        assertThatThrownBy(() -> bucket.put("k", BYTES))
                .hasMessageContainingAll("through the proxy", "Check HTTP_PROXY,", "NO_PROXY");

        environment.put("http_proxy", environment.get("HTTP_PROXY"));
        assertThatThrownBy(() -> open().put("k", BYTES)).hasMessageContaining("Check http_proxy,");
    }

    @Test
    void anExceptionAlsoHoldsAgainstTheProxyOfJava() throws IOException {
        environment.put("NO_PROXY", "127.0.0.1");
        try (FakeS3 proxy = new FakeS3()) {
            System.setProperty("http.proxyHost", "127.0.0.1");
            System.setProperty("http.proxyPort", proxy.url().replaceFirst(".*:", ""));
            System.setProperty("http.nonProxyHosts", "");
            open().put("k", BYTES);
            assertThat(proxy.seen).isEmpty();
        } finally {
            Stream.of("http.proxyHost", "http.proxyPort", "http.nonProxyHosts")
                    .forEach(System::clearProperty);
        }
    }

    /** It sends no request. */
    @Test
    void aProxyThatZabraCannotUseIsNotIgnored() {
        environment.put("AWS_ENDPOINT_URL", "http://store.test");
        environment.put("HTTP_PROXY", "socks5://user:secret@proxy.test");
        assertThatThrownBy(this::open).hasMessageStartingWith("HTTP_PROXY must have the form");
    }
}
