package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConnectStringTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zk1|zk1:2181",
                "zk1:1,zk2:2|zk1:1,zk2:2",
                " zk1:1 , zk2 |zk1:1,zk2:2181",
                "zk1:1,zk2:2/app/one|zk1:1,zk2:2/app/one",
                "zk1:1/|zk1:1",
                "[::1]:5|[::1]:5",
                "::1:2182|[::1]:2182",
                "0:0:0:0:0:0:0:1:80/app|[0:0:0:0:0:0:0:1]:80/app",
                "fd00:0:0:0:0:0:0:2182|[fd00:0:0:0:0:0:0:2182]:2181",
                "fd00::2182|[fd00::2182]:2181",
                "fd00::1:5|[fd00::1:5]:2181",
                ":2182,zk1:|localhost:2182,zk1:2181",
                "[::1]|[::1]:2181",
                "fe80::1|[fe80::1]:2181"
            })
    void serversHavePortsAndTheListAChroot(String text, String expected) {
        assertThat(ConnectString.parse(text)).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "/app", "zk:0", "zk:65536", "zk:port", "[]:2181", "zk/app/"})
    void whatNamesNoServerIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> ConnectString.parse(text));
    }
}
