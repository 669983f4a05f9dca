package zabra.tools.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.tools.backup.ObjectStore;
import zabra.tools.s3.FakeS3.Reply;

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
        assertThat(open().list("", Optional.empty()).items())
                .containsExactly(new Bucket.Item("folder/a/1", 3));
        store.delete("a/1");
        store.delete("a/1");
        assertThatThrownBy(() -> store.get("a/1")).isInstanceOf(NoSuchFileException.class);
        assertThat(s3.seen.getFirst().headers().keySet())
                .noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding|encryption).*"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://store.test:80, path, http://store.test/b/k",
        "http://store.test:9000/, '', http://store.test:9000/b/k",
        "http://Store.test, host, http://b.store.test/k"
    })
    void signsWhatItSendsThroughAProxy(String endpoint, String addressing, String target)
            throws IOException {
        environment.put("HTTP_PROXY", s3.url().replace("//", "//user:p%40ss@"));
        environment.put("AWS_ENDPOINT_URL", endpoint);
        environment.put("ZABRA_S3_ADDRESSING", addressing);
        Bucket bucket = open();
        bucket.put("k", BYTES);
        assertThat(bucket.list("k", Optional.empty()).items()).hasSize(1);
        assertThat(s3.seen.getFirst().target()).isEqualTo(target);
        assertThat(s3.seen.getFirst().headers().getFirst("Proxy-Authorization"))
                .isEqualTo("Basic dXNlcjpwQHNz");
    }

    @Test
    void ignoresWhiteSpaceAroundValuesAndShowsNoSecret() throws IOException {
        s3.key = new Key("id", "very-secret", "session-token");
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
    void aWrongKeyOrALockFailsAtOnce() {
        s3.next.add(Reply.error(403, "AccessDenied", "The object is protected by a lock"));
        assertThatThrownBy(() -> open().delete("k")).isInstanceOf(Refusal.class);
        environment.put("AWS_SECRET_ACCESS_KEY", "wrong");
        assertThatThrownBy(() -> open().put("k", BYTES))
                .hasMessage("s3://b/k: SignatureDoesNotMatch: Check your key");
        assertThat(s3.seen).hasSize(2);
    }

    @Test
    void aMissingBucketIsNoMissingObject() {
        s3.fixed.put("/b/k", Reply.error(404, "NoSuchBucket", ""));
        assertThatThrownBy(() -> open().get("k")).isInstanceOf(Refusal.class);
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
                "<ListBucketResult><Contents>",
                "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
                "<ListBucketResult><Contents><Key>k</Key></Contents></ListBucketResult>",
                "<!DOCTYPE a [<!ENTITY b 'c'>]><ListBucketResult/>"
            })
    void anotherAnswerIsNoEmptyListing(String answer) {
        s3.next.add(new Reply(200, answer));
        assertThatThrownBy(() -> open().list("", Optional.empty()))
                .hasMessageEndingWith("is no listing");
    }

    @Test
    void aRegionForOtherProgramsDoesNotBreakWhatTheLastReleaseDid() throws IOException {
        environment.put("AWS_DEFAULT_REGION", "eu-west-1");
        Bucket bucket = open();
        bucket.put("k", BYTES);
        assertThat(bucket.get("k")).isEqualTo(BYTES);
        assertThat(s3.seen).hasSize(3);
        assertThat(notes).singleElement().asString().contains("without AWS_DEFAULT_REGION");
    }

    /** It sends no request. */
    @Test
    void neitherDoesAProxyThatZabraCannotUse() throws IOException {
        environment.put("AWS_ENDPOINT_URL", "http://store.test");
        environment.put("HTTP_PROXY", "socks5://user:secret@proxy.test");
        open();
        assertThat(notes)
                .singleElement()
                .asString()
                .contains("HTTP_PROXY must")
                .doesNotContain("secret");
    }
}
