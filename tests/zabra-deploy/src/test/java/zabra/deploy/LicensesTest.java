package zabra.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that collects licence texts for archives, packages and images. */
final class LicensesTest {
    @TempDir Path lib;
    @TempDir Path output;

    @Test
    void textsComeFromTheJarOrFromTheRepository() throws Exception {
        jar("some-1.0.jar", "META-INF/LICENSE", "META-INF/NOTICE");
        jar("netty-buffer-4.jar", "Buffer.class");
        assertThat(collect().waitFor()).isZero();
        assertThat(output.resolve("INDEX.txt"))
                .hasContent("netty-buffer-4.jar netty\nsome-1.0.jar some-1.0");
        assertThat(output.resolve("some-1.0/META-INF/NOTICE")).isNotEmptyFile();
        assertThat(output.resolve("netty/NOTICE.txt")).isNotEmptyFile();
    }

    @Test
    void aJarWithoutALicenceFailsTheBuild() throws Exception {
        jar("some-1.0.jar", "License.class", "META-INF/NOTICE");
        Process collect = collect();
        assertThat(collect.getErrorStream())
                .asString(UTF_8)
                .contains("some-1.0.jar has no licence text");
        assertThat(collect.waitFor()).isOne();
    }

    private Process collect() throws IOException {
        return new ProcessBuilder(
                        Deploy.path("licenses/collect").toString(),
                        System.getProperty("java.home"),
                        lib.toString(),
                        output.toString())
                .start();
    }

    private void jar(String name, String... entries) throws IOException {
        try (var jar = new ZipOutputStream(Files.newOutputStream(lib.resolve(name)))) {
            for (String entry : entries) {
                jar.putNextEntry(new ZipEntry(entry));
                jar.write(entry.getBytes(UTF_8));
            }
        }
    }
}
