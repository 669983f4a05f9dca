package zabra.tools.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientSettingsTest {
    private static final String VERIFY = "zookeeper.ssl.hostnameVerification=";

    @TempDir Path home;

    private Path file(String... lines) throws IOException {
        return Files.write(home.resolve("client.properties"), List.of(lines));
    }

    @Test
    void aStoreIsNotReadWithoutTls() throws IOException {
        Connector connector =
                ClientSettings.read(
                                null,
                                file("zookeeper.ssl.keyStore.location=" + home.resolve("none")))
                        .connector();
        assertThat(connector.usesTls()).isFalse();
        assertThat(connector.login()).isEmpty();
    }

    @Test
    void onlyThePropertiesCanSwitchOffTheCheckOfHostNames() throws IOException {
        assertThat(ClientSettings.read(null, file()).verifiesHostName()).isTrue();
        assertThat(ClientSettings.read(null, file(VERIFY + "false ")).verifiesHostName()).isFalse();
        assertThat(ClientSettings.read(home, file(VERIFY + "false")).verifiesHostName()).isTrue();
    }

    @Test
    void aJaasFileFromAWebPageIsNamed() throws IOException {
        Path jaas =
                Files.writeString(
                        home.resolve("jaas.conf"),
                        "Client {\n Digest required username=ann password=\u201csecret\u201d;\n};");
        List<String> warnings = new ArrayList<>();
        ClientSettings.read(null, file("java.security.auth.login.config=" + jaas), warnings::add);
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith(jaas + ": line 2 has a curly quote")
                .doesNotContain("secret");
    }

    @Test
    void theFlagsOfAClientReplaceThoseOfTheServer() throws IOException {
        ClientSettings server = ClientSettings.read(null, file(VERIFY + "false"));
        assertThat(
                        server.withClientFlags(
                                        Map.of("SERVER_JVMFLAGS", "-Xmx1g -D" + VERIFY + "false"))
                                .verifiesHostName())
                .isTrue();
        assertThat(
                        server.withClientFlags(
                                        Map.of(
                                                "JVMFLAGS",
                                                "-D" + VERIFY + "false",
                                                "CLIENT_JVMFLAGS",
                                                "-D" + VERIFY + "true"))
                                .verifiesHostName())
                .isTrue();
        assertThat(server.verifiesHostName()).isFalse();
    }

    @Test
    void missingCertificatesNeverMeanPlainText() {
        assertThatIOException()
                .isThrownBy(() -> ClientSettings.read(home, null).connector())
                .withMessageContaining("tls.crt");
    }

    @Test
    void anUnknownStoreTypeNamesItsKey() {
        assertThatIOException()
                .isThrownBy(() ->
                        ClientSettings.read(
                                        null,
                                        file(
                                                "zookeeper.client.secure=true",
                                                "zookeeper.ssl.trustStore.location="
                                                        + home.resolve("none"),
                                                "zookeeper.ssl.trustStore.type=zip"))
                                .tls())
                .withMessageStartingWith("zookeeper.ssl.trustStore.type=zip: expected one of");
    }

    @Test
    void aLoginComesFromTheNamedSectionUnlessSaslIsOff() throws IOException {
        Path jaas =
                Files.writeString(
                        home.resolve("jaas.conf"),
                        "Ann { org.apache.zookeeper.server.auth.DigestLoginModule required"
                                + " username=\"ann\" password=\"x\"; };");
        String config = "java.security.auth.login.config=" + jaas;
        String section = "zookeeper.sasl.clientconfig=Ann";
        assertThat(ClientSettings.read(null, file(config, section)).login()).isPresent();
        assertThat(ClientSettings.read(null, file(config)).login()).isEmpty();
        assertThat(
                        ClientSettings.read(
                                        null, file(config, section, "zookeeper.sasl.client=false"))
                                .login())
                .isEmpty();
    }

    @Test
    void withoutATicketOrAJaasFileACommandWarnsAndGoesOn() throws IOException {
        Path jaas =
                Files.writeString(
                        home.resolve("jaas.conf"),
                        "Client { com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true ticketCache=\"%s\"; };"
                                .formatted(home.resolve("no-tickets")));
        List<String> warnings = new ArrayList<>();
        for (Path each : List.of(jaas, home.resolve("missing"))) {
            ClientSettings settings =
                    ClientSettings.read(null, file("java.security.auth.login.config=" + each));
            assertThat(settings.withOptionalLogin(warnings::add).login()).isEmpty();
        }
        assertThat(warnings).hasSize(2).allMatch(each -> each.contains("without a login"));
        assertThat(warnings.getFirst()).contains("run kinit").doesNotContain("server");
    }

    @Test
    void aSecretKeepsItsColonsAndSpacesAndStaysOutOfErrors() throws IOException {
        assertThat(Credential.parse(" digest:ann:a:b "))
                .isEqualTo(new Credential("digest", "ann:a:b "));
        for (String bad : List.of("hunter2", ":hunter2")) {
            assertThatIOException()
                    .isThrownBy(() -> Credential.parse(bad))
                    .withMessageNotContaining("hunter2");
        }
    }
}
