package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

final class FailureTextTest {
    private static final Map<Throwable, String> TEXTS =
            Map.of(
                    new NoSuchFileException("/a"),
                    "/a: no such file or directory",
                    new AccessDeniedException("/a"),
                    "/a: permission denied",
                    new DirectoryNotEmptyException("/a"),
                    "/a: the directory is not empty",
                    new FileSystemException("/a", null, "Read-only"),
                    "/a: Read-only",
                    new UnknownHostException("zk1"),
                    "unknown host zk1",
                    new ConnectException().initCause(new UnresolvedAddressException()),
                    "unknown host",
                    new EOFException(),
                    "the data ends early",
                    new MalformedInputException(1),
                    "the text is not UTF-8",
                    new OverlappingFileLockException(),
                    "overlapping file lock",
                    new IOException("No space left on device"),
                    "No space left on device");

    @Test
    void aFailureHasTheSameWordsHoweverItIsWrapped() {
        TEXTS.forEach((failure, text) -> {
            assertThat(FailureText.of(failure)).isEqualTo(text);
            assertThat(FailureText.of(new UncheckedIOException(new IOException(failure))))
                    .isEqualTo(text);
            assertThat(FailureText.of(new ExecutionException(failure))).isEqualTo(text);
            for (String quoted : new String[] {failure.toString(), failure.getMessage(), text}) {
                assertThat(FailureText.of(new IOException("cannot read: " + quoted, failure)))
                        .isEqualTo("cannot read: " + text);
            }
        });
    }

    @Test
    void aQuotedClassGoesAlsoWithoutItsCause() {
        assertThat(FailureText.of(new IOException("zk1: " + new IOException("Broken pipe"))))
                .isEqualTo("zk1: Broken pipe");
    }

    @Test
    void aCircleOfCausesEnds() {
        IOException first = new IOException("first");
        first.initCause(new IOException("second", first));
        assertThat(FailureText.of(first)).isEqualTo("first");
    }
}
