package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.storage.RestoreMark.Mode;

final class RestoreMarkTest {
    private final SimulatedDisk disk = new SimulatedDisk("data");

    private void write(String name, String text) throws IOException {
        DurableFiles.replace(disk, name, text.getBytes(StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheModeAndTheReleasedTextOfTheFile(Mode mode) throws IOException {
        RestoreMark mark = new RestoreMark(Long.MAX_VALUE, "saved-2147483647", mode);
        mark.write(disk);

        assertThat(RestoreMark.read(disk)).contains(mark);
        try (DiskFile file = disk.openForRead("restored")) {
            assertThat(DiskFileStreams.input(file))
                    .hasBinaryContent(
                            "0x7fffffffffffffff saved-2147483647\n"
                                    .getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Test
    void theModeOfAnOlderReleaseIsUnknown() throws IOException {
        write("restored", "0x200000003 saved-1\n");

        assertThat(RestoreMark.read(disk))
                .contains(new RestoreMark(0x200000003L, "saved-1", Mode.UNKNOWN));
    }

    @Test
    void theModeOfAnotherRestoreDoesNotCount() throws IOException {
        new RestoreMark(7, "saved-1", Mode.EXACT).write(disk);
        write("restored", "0x9 undone\n");

        assertThat(RestoreMark.read(disk))
                .contains(new RestoreMark(9, RestoreMark.UNDONE, Mode.UNKNOWN));
    }
}
