package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes files that give their bytes once, as the shell's {@code <(…)} does. */
final class Pipes {
    private Pipes() {}

    /** Makes a named pipe. A second reader waits forever, so the test needs a timeout. */
    static Path write(Path pipe, byte[] content) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        Files.write(pipe, content);
                    } catch (IOException e) {
                        // The reader has wanted no more.
                    }
                });
        return pipe;
    }
}
