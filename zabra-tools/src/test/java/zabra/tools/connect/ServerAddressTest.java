package zabra.tools.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.tools.data.DataLocation;

final class ServerAddressTest {
    @TempDir Path home;

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:1:2, clientPortAddress=127.0.0.2, 127.0.0.2:3",
        "127.0.0.1:1:2, clientPortAddress=::1, [::1]:3",
        "127.0.0.1:1:2, clientPortAddress=0.0.0.0, 127.0.0.1:3",
        "127.0.0.1:1:2;127.0.0.3:3, '', 127.0.0.3:3",
        "[::1]:1:2, '', [::1]:3"
    })
    void aMemberIsAskedWhereItListens(String line, String key, String address) throws IOException {
        Files.writeString(home.resolve("myid"), "1");
        Path file =
                Files.writeString(
                        home.resolve("zoo.cfg"),
                        String.join(
                                "\n",
                                "initLimit=5",
                                "syncLimit=5",
                                "standaloneEnabled=false",
                                "clientPort=3",
                                "dataDir=" + home,
                                "server.1=" + line,
                                key));
        assertThat(ServerAddress.of(new DataLocation(file, null).config()))
                .singleElement()
                .hasToString("server 1 (" + address + ")");
    }
}
