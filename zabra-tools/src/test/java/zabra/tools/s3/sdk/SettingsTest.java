package zabra.tools.s3.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where requests would go. These tests send none. */
final class SettingsTest {
    private final List<String> notes = new ArrayList<>();
    @TempDir Path home;

    private Variables variables(String text) {
        Map<String, String> all = new HashMap<>(Map.of("HOME", home.toString()));
        for (String pair : text.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return new Variables(all);
    }

    private BucketAddress address(Variables variables) throws IOException {
        return new BucketAddress(variables, new Profile(variables), notes::add);
    }

    private Endpoint sts(String text) throws IOException {
        return address(variables("AWS_REGION=eu-west-1 " + text)).sts();
    }

    private String address(String bucket, String text) throws IOException {
        BucketAddress address = address(variables(text));
        return address.of(bucket) + " " + address.region();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
"""
b,   AWS_ENDPOINT_URL=https://s.test:443,                        https://s.test/b us-east-1
b,   AWS_ENDPOINT_URL=http://minio_1:443 AWS_REGION=,            http://minio_1:443/b us-east-1
b,   AWS_ENDPOINT_URL=http://[::1]:9000,                         http://[::1]:9000/b us-east-1
b,   AWS_ENDPOINT_URL=http://a.test AWS_ENDPOINT_URL_S3=http://s.test, http://a.test/b us-east-1
b,   AWS_ENDPOINT_URL_S3=http://s.test,                          http://s.test/b us-east-1
b,   AWS_ENDPOINT_URL=https://s.test/storage/V1/,                https://s.test/storage/V1/b us-east-1
bkt, AWS_REGION=eu-west-1 AWS_DEFAULT_REGION=other,              https://bkt.s3.eu-west-1.amazonaws.com eu-west-1
bkt, AWS_DEFAULT_REGION=cn-north-1,                              https://bkt.s3.cn-north-1.amazonaws.com.cn cn-north-1
bkt, AWS_REGION=eusc-de-east-1,                                  https://bkt.s3.eusc-de-east-1.amazonaws.eu eusc-de-east-1
bkt, AWS_REGION=us-east-1 AWS_USE_FIPS_ENDPOINT=true,            https://bkt.s3-fips.us-east-1.amazonaws.com us-east-1
bkt, AWS_REGION=us-east-1 AWS_USE_DUALSTACK_ENDPOINT=true,       https://bkt.s3.dualstack.us-east-1.amazonaws.com us-east-1
b.c, AWS_REGION=eu-west-1,                                       https://s3.eu-west-1.amazonaws.com/b.c eu-west-1
b,   AWS_REGION=eu-west-1 ZABRA_S3_ADDRESSING=path,              https://s3.eu-west-1.amazonaws.com/b eu-west-1
""")
    void findsTheBucket(String bucket, String variables, String expected) throws IOException {
        assertThat(address(bucket, variables)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
"""
AWS_ACCESS_KEY_ID=id,                                    S3 needs the environment variable AWS_ENDPOINT_URL
AWS_ENDPOINT_URL=https://id:secret@s.test,               AWS_ENDPOINT_URL must have the form
AWS_ENDPOINT_URL_S3=s.test,                              AWS_ENDPOINT_URL_S3 must have the form
AWS_ENDPOINT_URL=http://s.test:70000,                    AWS_ENDPOINT_URL must have the form
AWS_REGION=a/b,                                          AWS_REGION must be
AWS_REGION=a ZABRA_S3_ADDRESSING=yes,                    ZABRA_S3_ADDRESSING must be host or path
AWS_ENDPOINT_URL=http://[::1] ZABRA_S3_ADDRESSING=host,  ZABRA_S3_ADDRESSING=host needs a host name
AWS_PROFILE=absent,                                      AWS_PROFILE names absent
""")
    void refusesWrongSettings(String variables, String message) {
        assertThatThrownBy(() -> address("b", variables))
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("secret");
    }

    @Test
    void aProfileGivesWhatTheVariablesDoNot() throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(".aws")).resolve("config"),
                "[default]\nregion = eu-west-1\nendpoint_url = https://p.test\n");
        assertThat(address("b", "A=")).isEqualTo("https://p.test/b eu-west-1");
        assertThat(address("b", "AWS_ENDPOINT_URL=https://s.test"))
                .isEqualTo("https://s.test/b eu-west-1");
        assertThat(address("b", "AWS_ENDPOINT_URL=https://s.test AWS_PROFILE=absent"))
                .isEqualTo("https://s.test/b us-east-1");
    }

    @Test
    void followsTheServicesOfAProfile() throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(".aws")).resolve("config"),
                """
                [default]
                services = own
                [services own]
                s3 =
                  endpoint_url = https://s.test
                sts =
                  endpoint_url = https://t.test
                """);
        assertThat(address("b", "AWS_REGION=eu-west-1")).isEqualTo("https://s.test/b eu-west-1");
        assertThat(sts("A=")).hasToString("https://t.test");
    }

    @Test
    void saysThatAnEndpointOutweighsFips() throws IOException {
        assertThat(address("b", "AWS_ENDPOINT_URL=https://s.test AWS_USE_FIPS_ENDPOINT=true"))
                .startsWith("https://s.test/b");
        assertThat(notes).singleElement().asString().startsWith("AWS_USE_FIPS_ENDPOINT is ignored");
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
"""
A=,                                                         https://sts.eu-west-1.amazonaws.com
AWS_ENDPOINT_URL=https://s3.eu-west-1.amazonaws.com,        https://sts.eu-west-1.amazonaws.com
AWS_ENDPOINT_URL=https://s.test,                            https://s.test
AWS_REGION=eusc-de-east-1 AWS_ENDPOINT_URL=https://s3.eusc-de-east-1.amazonaws.eu, https://sts.eusc-de-east-1.amazonaws.eu
AWS_ENDPOINT_URL=https://s.test AWS_ENDPOINT_URL_STS=https://t.test, https://t.test
""")
    void findsSts(String variables, String expected) throws IOException {
        assertThat(sts(variables)).hasToString(expected);
    }

    @Test
    void theTokenForAnotherStoreDoesNotGoToAws() {
        assertThatThrownBy(() -> sts("AWS_ENDPOINT_URL_S3=https://s.test"))
                .hasMessageEndingWith("needs AWS_ENDPOINT_URL_STS");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
https://s.test     | HTTPS_PROXY=p.test:3128                          | http://p.test:3128
https://s.test     | https_proxy=http://p.test/ HTTPS_PROXY=other     | http://p.test
https://s.test     | HTTP_PROXY=p.test                                |
http://localhost   | HTTP_PROXY=p.test                                |
http://[::1]       | HTTP_PROXY=p.test                                |
http://s.test      | HTTP_PROXY=p.test NO_PROXY=*                     |
http://a.s.test    | HTTP_PROXY=p.test no_proxy=x,.s.test             |
http://s.test      | HTTP_PROXY=p.test no_proxy=x NO_PROXY=s.test     |
http://s.test      | http_proxy=p.test no_proxy=s.test NO_PROXY=x     |
http://a.s.test:90 | HTTP_PROXY=p.test NO_PROXY=s.test:90             |
http://a.s.test    | HTTP_PROXY=p.test NO_PROXY=s.test:90             | http://p.test
http://as.test     | HTTP_PROXY=p.test NO_PROXY=s.test,               | http://p.test
http://192.0.2.127 | HTTP_PROXY=p.test NO_PROXY=192.0.2.0/25          |
http://[2001:db8::1] | HTTP_PROXY=p.test NO_PROXY=2001:db8::/32       |
http://192.0.2.128 | HTTP_PROXY=p.test NO_PROXY=192.0.2.0/25          | http://p.test
""")
    void choosesTheProxy(String server, String variables, String expected) throws IOException {
        assertThat(
                        Proxies.choose(Endpoint.parse("", server), variables(variables))
                                .map(choice -> choice.proxy().toString())
                                .orElse(null))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"socks5://user:secret@p.test", "http://user:sec%ret@p.test", "http://user:secret"})
    void aWrongProxyDoesNotShowItsPassword(String proxy) {
        Endpoint server = new Endpoint("http", "s.test", 80, "");
        assertThatThrownBy(() -> Proxies.choose(server, variables("HTTP_PROXY=" + proxy)))
                .hasMessage("HTTP_PROXY must have the form http://[USER:PASSWORD@]HOST:PORT")
                .hasNoCause();
    }
}
