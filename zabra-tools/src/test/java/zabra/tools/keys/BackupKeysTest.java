package zabra.tools.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.storage.StorageException;

final class BackupKeysTest {
    /** The format encrypts chunks of this length. */
    private static final int CHUNK = 1 << 16;

    private static final int TAG = 16;

    @TempDir Path home;
    private Path file;
    private BackupKeys keys;

    @BeforeEach
    void aKey() throws IOException {
        file = home.resolve("key");
        keys = BackupKeys.create(file);
    }

    private byte[] encrypt(byte[] plain) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream out = keys.encrypted(stored)) {
            out.write(plain);
        }
        return stored.toByteArray();
    }

    private static byte[] decrypt(BackupKeys with, byte[] stored) throws IOException {
        return with.decrypted("it", new ByteArrayInputStream(stored)).readAllBytes();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, CHUNK - 200, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK, 3 * CHUNK + 7})
    void everyLengthComesBack(int length) throws IOException {
        byte[] plain = new byte[length];
        new Random(length).nextBytes(plain);
        assertThat(Arrays.equals(decrypt(keys, encrypt(plain)), plain)).isTrue();
    }

    @Test
    void readsWhatTheProgramAgeHasWritten() throws IOException {
        BackupKeys theirs =
                BackupKeys.of(
                        Map.of(
                                BackupKeys.VARIABLE,
                                "AGE-SECRET-KEY-1K5K7CJHSXKMLEH28VTHUSXV30Z793RHMPYEJQ3YJD2UKKN3CJTLSU9SA79"));
        byte[] stored =
                Base64.getDecoder()
                        .decode(
                                "YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBXRnNUOVRLUmE2N01oWWZtM2FW"
                                    + "ejNxOHJQK3kvMXlSdndQS2UwcEI3QlJvCjlMMmFGOWp2TFNQbEJsUTlOU29IRlVKZnFV"
                                    + "MXVJc2Y0WWt1MzB2NTF2b0kKLS0tIExJN25jR0Y1WjIxaWI2ZVQzSy9GVDJDR2FJR0hr"
                                    + "dE15WVUzWENXNzFmZ1UKoD9c+2eJQlte0YHKdNfoggLDsVkAwKfRwSI84ahQxsdy7/S7+Q==");
        assertThat(decrypt(theirs, stored)).asString(StandardCharsets.UTF_8).isEqualTo("hello");
    }

    @Test
    void eachChangeAndEachCutIsDamage() throws IOException {
        byte[] stored = encrypt(new byte[3]);
        for (int at = BackupKeys.MAGIC.length(); at < stored.length; at++) {
            byte[] changed = stored.clone();
            changed[at] ^= 0x10;
            for (byte[] bad : List.of(changed, Arrays.copyOf(stored, at))) {
                assertThatThrownBy(() -> decrypt(keys, bad), "at %d of %d", at, bad.length)
                        .isInstanceOf(StorageException.class)
                        .hasMessageContaining("damaged");
            }
        }
    }

    @Test
    void aCutBetweenTwoChunksIsDamage() throws IOException {
        byte[] stored = encrypt(new byte[2 * CHUNK + 1]);
        for (int cut : List.of(1 + TAG, 1 + TAG + CHUNK + TAG)) {
            assertThatThrownBy(() -> decrypt(keys, Arrays.copyOf(stored, stored.length - cut)))
                    .hasMessageContaining("cut off");
        }
    }

    @Test
    void aNewKeyEncryptsAndTheOldOneStillDecrypts() throws IOException {
        BackupKeys old = keys;
        byte[] before = encrypt(new byte[] {1});
        keys = BackupKeys.add(file);
        assertThat(keys.ids()).hasSize(2).endsWith(old.id());
        assertThat(decrypt(keys, before)).containsExactly(1);
        assertThatThrownBy(() -> decrypt(old, encrypt(new byte[1])))
                .hasMessageContaining("another key");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aKeyIsNeverOverwritten() throws IOException {
        assertThatThrownBy(() -> BackupKeys.create(file)).hasMessageContaining("--add");
        assertThat(BackupKeys.read(file).id()).isEqualTo(keys.id());
    }

    @Test
    void aKeyAndAnEncryptedFileNeedEachOther() {
        assertThatThrownBy(() -> decrypt(BackupKeys.NONE, encrypt(new byte[1])))
                .hasMessageContaining("--key-file");
        assertThatThrownBy(() -> decrypt(keys, new byte[9])).hasMessageContaining("--no-key");
    }

    @Test
    void noMessageShowsAKeyAndNoMistakeMeansNoKey() throws IOException {
        String secret = Files.readAllLines(file).getLast();
        String typo = secret.substring(0, 73) + (secret.endsWith("Q") ? "P" : "Q");
        for (Map<String, String> wrong :
                List.of(
                        Map.of(BackupKeys.VARIABLE, typo),
                        Map.of(BackupKeys.VARIABLE, secret + " " + secret.substring(1)),
                        Map.of(BackupKeys.VARIABLE, ""),
                        Map.of(BackupKeys.FILE_VARIABLE, ""),
                        Map.of(BackupKeys.FILE_VARIABLE, secret),
                        Map.of(BackupKeys.FILE_VARIABLE, home.resolve("none").toString()),
                        Map.of(
                                BackupKeys.FILE_VARIABLE,
                                file.toString(),
                                BackupKeys.VARIABLE,
                                secret))) {
            assertThatThrownBy(() -> BackupKeys.of(wrong))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining(secret.substring(20, 30));
        }
        Files.writeString(file, "\ufeff# saved by an editor\r\n" + secret + "\r\n\r\n");
        assertThat(BackupKeys.read(file).id()).isEqualTo(keys.id());
    }

    @Test
    void aVaultMayJoinTheLinesButAKeyInACommentDoesNotCount() throws IOException {
        List<String> ids = BackupKeys.add(file).ids();
        List<String> lines = Files.readAllLines(file);
        Files.writeString(file, String.join(" ", lines));
        assertThat(BackupKeys.read(file).ids()).isEqualTo(ids);
        Files.writeString(file, "# created today " + lines.getLast());
        assertThatThrownBy(() -> BackupKeys.read(file)).hasMessageContaining("in a comment");
    }

    @Test
    void aKeyIsAddedToAFileInAnotherEncoding() throws IOException {
        Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16);
        assertThat(BackupKeys.add(file).ids()).hasSize(2).endsWith(keys.id());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 5000})
    void readsFromAPipeThatGivesFewBytesAtATime(int count) throws IOException {
        byte[] plain = new byte[2 * CHUNK + 1];
        InputStream pipe =
                new ByteArrayInputStream(encrypt(plain)) {
                    @Override
                    public synchronized int read(byte[] target, int offset, int length) {
                        return super.read(target, offset, Math.min(length, count));
                    }

                    @Override
                    public synchronized int available() {
                        return 0;
                    }
                };
        assertThat(Arrays.equals(keys.decrypted("it", pipe).readAllBytes(), plain)).isTrue();
    }

    @Test
    void namesTheFormsOfAgeThatItDoesNotRead() {
        assertThatThrownBy(
                        () -> BackupKeys.of(Map.of(BackupKeys.VARIABLE, "AGE-SECRET-KEY-PQ-1XYZ")))
                .hasMessageContaining("post-quantum")
                .hasMessageNotContaining("XYZ");
        byte[] armored = "-----BEGIN AGE ENCRYPTED FILE-----\n".getBytes(StandardCharsets.US_ASCII);
        assertThatThrownBy(() -> BackupKeys.NONE.decrypted("a", new ByteArrayInputStream(armored)))
                .hasMessageContaining("--armor");
    }
}
