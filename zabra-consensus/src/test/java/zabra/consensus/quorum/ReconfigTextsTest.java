package zabra.consensus.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Texts of reconfig requests, with the line of server 2 that ZooKeeper 3.10.0 made of each. */
final class ReconfigTextsTest {
    private static String expand(String text) {
        return text.replace("$1", "server.1=127.0.0.1:24231:24241;127.0.0.1:24201;24202")
                .replace("$2", "server.2=127.0.0.2:24232:24242:observer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "joining|'$2;;24204'|$2;;0.0.0.0:24204",
                "joining|'$2;24203;'|$2;0.0.0.0:24203",
                "joining|'$2;24203;127.0.0.2:24204'|$2;0.0.0.0:24203;127.0.0.2:24204",
                "joining|'$2;'|refused",
                "joining|'$2;;'|refused",
                "joining|'$2'|refused",
                "joining|'$2;24203;24203'|$2;0.0.0.0:24203;0.0.0.0:24203",
                "joining|'$2;127.0.0.1:24201'|$2;127.0.0.1:24201",
                "joining|'$2;0'|$2;0.0.0.0:0",
                "joining|'$2 ;24203'|$2;0.0.0.0:24203",
                "joining|'$2; 24203'|refused",
                "joining|'$2;24203 '|$2;0.0.0.0:24203",
                "joining|'$2;localhost:24203'|$2;localhost:24203",
                "joining|'$2;:24203'|$2;localhost:24203",
                "joining|'$2:;24203'|$2;0.0.0.0:24203",
                "joining|'$2;24203,'|$2;0.0.0.0:24203",
                "joining|',$2;24203'|$2;0.0.0.0:24203",
                "joining|' $2;24203'|$2;0.0.0.0:24203",
                "joining|'2=127.0.0.2:24232:24242:observer;24203'|$2;0.0.0.0:24203",
                "joining|'foo.2=127.0.0.2:24232:24242:observer;24203'|$2;0.0.0.0:24203",
                "joining|'server.2 = 127.0.0.2:24232:24242:observer;24203'|$2;0.0.0.0:24203",
                "joining|'server.2=127.0.0.2:24232:24242:OBSERVER;24203'|$2;0.0.0.0:24203",
                "joining|'$2;24203,$2;24205'|$2;0.0.0.0:24205",
                "members|'$1,$2'|$2",
                "members|'$1,,$2,'|$2",
                "members|'$1\r\n$2'|$2",
                "members|'$1,version=5'|none",
                "members|'$1,foo=bar'|refused",
                "members|'$1,#x,!y'|none",
                "members|'$1,server.2 127.0.0.2:24232:24242:observer'|$2",
                "members|'$1,server.2:127.0.0.2:24232:24242:observer'|$2",
                "members|'$1,server.2=127.0.0.2\\:24232\\:24242\\:observer'|$2",
                "members|'$1,$2,$2;24205'|$2;0.0.0.0:24205",
                "members|'$1,weight.1=1'|refused",
                "members|''|refused",
                "members|'$1'|none"
            })
    void meansWhatItMeansToZooKeeper(String field, String text, String line) {
        MembershipRequest request =
                field.equals("joining")
                        ? new MembershipRequest(expand(text), ",", null)
                        : new MembershipRequest(null, null, expand(text));
        Membership present = Membership.parse(expand("$1"));
        if (line.equals("refused")) {
            assertThatThrownBy(() -> request.apply(present, 1))
                    .isInstanceOf(InvalidMembershipException.class);
            return;
        }
        Membership next = request.apply(present, 1);
        assertThat(next.lines().lines().skip(1).findFirst().orElse("none")).isEqualTo(expand(line));
        assertThat(Membership.parse(next.text())).isEqualTo(next);
    }
}
