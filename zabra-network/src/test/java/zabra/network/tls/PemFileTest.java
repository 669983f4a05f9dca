package zabra.network.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** A block counts where OpenSSL counts it. */
final class PemFileTest {
    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
    private static final String END = "-----END CERTIFICATE-----";

    enum Meaning {
        COUNTS,
        COMMENT,
        /** The block does not count, and causes a warning. */
        IGNORED,
        /** OpenSSL refuses the file. ZooKeeper reads the block. */
        TOLERATED,
        /** OpenSSL refuses the file, or misreads the next block. ZooKeeper skips the block. */
        DAMAGED
    }

    record Form(String name, Meaning meaning, UnaryOperator<String> edit) {
        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Form> FORMS =
            Stream.concat(
                            Stream.of("# ", "#", "// ", ";", "REM ", "> ", "-- ", "-", "! ")
                                    .map(sign ->
                                            new Form(
                                                    sign + "before each line",
                                                    Meaning.COMMENT,
                                                    pem -> pem.replaceAll("(?m)^", sign))),
                            Stream.of(
                                    new Form("plain", Meaning.COUNTS, pem -> pem),
                                    new Form(
                                            "text around",
                                            Meaning.COUNTS,
                                            pem -> "a=b\n" + pem + "end\n"),
                                    new Form(
                                            "between /* and */",
                                            Meaning.COUNTS,
                                            pem -> "/*\n" + pem + "*/\n"),
                                    new Form(
                                            "CRLF",
                                            Meaning.COUNTS,
                                            pem -> pem.replace("\n", "\r\n")),
                                    new Form(
                                            "ending blanks",
                                            Meaning.COUNTS,
                                            pem -> pem.replace("\n", " \t\n")),
                                    new Form(
                                            "indented Base64",
                                            Meaning.COUNTS,
                                            pem -> pem.replaceAll("(?m)^(?!-)", "  ")),
                                    new Form(
                                            "long line",
                                            Meaning.COUNTS,
                                            pem -> pem.replaceAll("(?<!-)\n(?!-)", "")),
                                    new Form(
                                            "old kind",
                                            Meaning.COUNTS,
                                            pem -> pem.replace("CERT", "X509 CERT")),
                                    new Form(
                                            "other kind",
                                            Meaning.COMMENT,
                                            pem -> pem.replace("CERT", "OLD CERT")),
                                    new Form("# before BEGIN", Meaning.COMMENT, pem -> "#" + pem),
                                    new Form(
                                            "/* before BEGIN",
                                            Meaning.COMMENT,
                                            pem -> "/* " + pem + "*/\n"),
                                    new Form(
                                            "no BEGIN",
                                            Meaning.COMMENT,
                                            pem -> pem.replace(BEGIN, "")),
                                    new Form(
                                            "indented",
                                            Meaning.IGNORED,
                                            pem -> pem.replaceAll("(?m)^", "  ")),
                                    new Form(
                                            "tab before BEGIN", Meaning.IGNORED, pem -> "\t" + pem),
                                    new Form(
                                            "text after BEGIN",
                                            Meaning.IGNORED,
                                            pem -> pem.replace(BEGIN, BEGIN + " old")),
                                    new Form(
                                            "one line",
                                            Meaning.IGNORED,
                                            pem -> pem.replace("\n", " ") + "\n"),
                                    new Form(
                                            "empty lines",
                                            Meaning.TOLERATED,
                                            pem -> pem.replace("\n", "\n\n")),
                                    new Form(
                                            "no last line break", Meaning.TOLERATED, String::strip),
                                    new Form(
                                            "# before END",
                                            Meaning.DAMAGED,
                                            pem -> pem.replace(END, "#" + END)),
                                    new Form(
                                            "# before Base64",
                                            Meaning.DAMAGED,
                                            pem -> pem.replaceAll("(?m)^(?!-)", "#")),
                                    new Form(
                                            "half",
                                            Meaning.DAMAGED,
                                            pem -> pem.substring(0, 200) + "\n")))
                    .toList();

    @TempDir Path home;
    private TestStores stores;

    @BeforeEach
    void makeStores() throws Exception {
        stores = new TestStores(home);
    }

    private X509Bundle authority(String name) throws Exception {
        return stores.certificate("CN=" + name).setIsCertificateAuthority(true).buildSelfSigned();
    }

    private static String pem(X509Bundle bundle) {
        return bundle.getCertificatePEM().replace("\r", "");
    }

    private StoreContent store(String text) throws IOException {
        return StoreContent.read(TestStores.store("k", stores.write("trust.pem", text), ""));
    }

    @ParameterizedTest
    @FieldSource("FORMS")
    void eachFormHasItsMeaningBeforeAndAfterAnotherBlock(Form form) throws Exception {
        X509Bundle edited = authority("edited");
        X509Bundle other = authority("other");
        String text = form.edit.apply(pem(edited));
        for (String file : List.of(text + pem(other), pem(other) + text)) {
            StoreContent store = store(file);
            List<X509Certificate> trusted = store.trusted(CertificateUse.CLIENTS);
            assertThat(trusted).contains(other.getCertificate());
            assertThat(trusted.contains(edited.getCertificate()))
                    .isEqualTo(form.meaning == Meaning.COUNTS || form.meaning == Meaning.TOLERATED);
            assertThat(store.warnings())
                    .hasSize(
                            form.meaning == Meaning.IGNORED || form.meaning == Meaning.DAMAGED
                                    ? 1
                                    : 0);
        }
    }

    private boolean openssl(String... arguments) throws Exception {
        return succeeds(Stream.concat(Stream.of("openssl"), Stream.of(arguments)).toList());
    }

    private boolean succeeds(List<String> command) throws Exception {
        return new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    private boolean verifies(String certificate, String purpose) throws Exception {
        return openssl(
                "verify", "-no-CApath", "-purpose", purpose, "-CAfile", "trust.pem", certificate);
    }

    @Test
    @Tag("slow")
    void openSslTrustsTheSameAuthoritiesOfGeneratedFiles() throws Exception {
        List<Form> forms =
                FORMS.stream()
                        .filter(form -> form.meaning.compareTo(Meaning.IGNORED) <= 0)
                        .toList();
        Map<String, X509Bundle> authorities = new LinkedHashMap<>();
        for (String name : List.of("a", "b", "c")) {
            authorities.put(name, authority(name));
            stores.write(name, pem(authorities.get(name)));
        }
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            StringBuilder text = new StringBuilder();
            for (X509Bundle each : authorities.values()) {
                text.append(random.nextInt(8) == 0 ? "\uFEFF" : "")
                        .append(forms.get(random.nextInt(forms.size())).edit.apply(pem(each)));
            }
            byte[] file = Files.readAllBytes(stores.write("trust.pem", text.toString()));
            List<X509Certificate> expected = new ArrayList<>();
            for (String name : authorities.keySet()) {
                if (verifies(name, "sslclient")) {
                    expected.add(authorities.get(name).getCertificate());
                }
            }
            assertThat(PemFile.read(file, null).certificates()).as("%s", text).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-setalias, name",
        "-addtrust, clientAuth",
        "-addtrust, serverAuth",
        "-addtrust, emailProtection",
        "-addtrust, anyExtendedKeyUsage",
        "-addreject, clientAuth",
        "-addreject, serverAuth",
        "-addreject, emailProtection",
        "-addreject, anyExtendedKeyUsage"
    })
    @Tag("slow")
    void anAuthorityHasTheUsesThatOpenSslGivesIt(String option, String use) throws Exception {
        X509Bundle leaf = stores.certificate("CN=leaf").buildIssuedBy(stores.authority());
        stores.write("leaf", pem(leaf));
        stores.write("ca", pem(stores.authority()));
        assertThat(openssl("x509", "-in", "ca", "-trustout", option, use, "-out", "trust.pem"))
                .isTrue();
        boolean clients = verifies("leaf", "sslclient");
        boolean servers = verifies("leaf", "sslserver");
        TlsOptions options =
                TestStores.mutual(
                        stores.write(leaf), home.resolve("trust.pem"), NameRules.UNCHECKED);
        if (!clients && !servers) {
            assertThatThrownBy(() -> TlsContext.read(options))
                    .hasMessageContaining("no certificate");
        } else {
            assertThat(TlsContext.read(options).trustFault().orElse(""))
                    .matches(
                            !servers
                                    ? ".*is not trusted by this server.*"
                                    : clients ? "" : ".*will reject this certificate when.*");
        }
    }

    /** A block with ! is rejected for clients, and a block with + is trusted for them by name. */
    @ParameterizedTest
    @CsvSource({
        "root middle!, false",
        "middle! root, false",
        "root leaf!, true",
        "root! root, false",
        "root root!, true",
        "root other!, true",
        "root! middle, false",
        "middle root!, false",
        "root! middle+, true",
        "middle other!, true",
        "middle, true",
        "other, false"
    })
    @Tag("slow")
    void aRejectedCertificateRefusesItsChain(String blocks, boolean accepted) throws Exception {
        X509Bundle root = stores.authority();
        X509Bundle middle =
                stores.certificate("CN=middle").setIsCertificateAuthority(true).buildIssuedBy(root);
        X509Bundle leaf = stores.certificate("CN=leaf").buildIssuedBy(middle);
        Map<String, X509Bundle> all =
                Map.of("root", root, "middle", middle, "leaf", leaf, "other", authority("other"));
        StringBuilder text = new StringBuilder();
        for (String block : blocks.split(" ", -1)) {
            stores.write("one", pem(all.get(block.replaceAll("[!+]", ""))));
            if (!all.containsKey(block)) {
                String option = block.endsWith("!") ? "-addreject" : "-addtrust";
                assertThat(openssl("x509", "-in", "one", "-out", "one", option, "clientAuth"))
                        .isTrue();
            }
            text.append(Files.readString(home.resolve("one")));
        }
        Path trust = stores.write("ca.pem", text.toString());
        stores.write("client.pem", pem(leaf) + pem(middle));
        assertThat(passesTheManualsCommand()).isEqualTo(accepted);
        TlsContext server =
                TlsContext.read(TestStores.mutual(stores.write(leaf), trust, NameRules.UNCHECKED));
        X509Certificate[] whole = leaf.getCertificatePathWithRoot();
        // A client need not send an authority that the store has.
        for (int sent = blocks.contains("middle") ? 1 : 2; sent <= whole.length; sent++) {
            assertThat(server.trustsCaller(Arrays.copyOf(whole, sent)))
                    .as("a chain of %d", sent)
                    .isEqualTo(accepted);
        }
    }

    private boolean passesTheManualsCommand() throws Exception {
        String script =
                Files.readString(Path.of("../docs/tls.md"))
                        .replaceFirst("(?s).*\n(verify\\(\\).*?)```.*", "$1");
        assertThat(script).startsWith("verify()");
        return succeeds(List.of("bash", "-c", "store=ca.pem chain=client.pem\n" + script));
    }

    @Test
    void aKeyStoreIgnoresTheOldPairThatIsAComment() throws Exception {
        X509Bundle old = authority("old");
        X509Bundle now = authority("new");
        String comment = (old.getPrivateKeyPEM() + pem(old)).replaceAll("(?m)^", "# ");
        stores.write(
                "tls.key",
                old.getPrivateKeyPEM().replaceAll("(?m)^", "#") + now.getPrivateKeyPEM());
        for (Path file :
                List.of(
                        stores.write("both.pem", comment + now.getPrivateKeyPEM() + pem(now)),
                        stores.write("tls.crt", comment + pem(now)))) {
            assertThat(TlsContext.read(TestStores.options(file, "")).certificates())
                    .containsExactly(now.getCertificate());
        }
    }

    @Test
    void aStoreWithoutABlockThatCountsNamesTheLine() {
        assertThatThrownBy(() ->
                        store("\n" + pem(stores.authority()).indent(2))
                                .trusted(CertificateUse.CLIENTS))
                .hasMessageContainingAll("line 2", "indented", "it has no certificate");
    }

    @Test
    void aFileWithOnlyCarriageReturnsCounts() throws Exception {
        assertThat(
                        store(pem(stores.authority()).replace("\n", "\r"))
                                .trusted(CertificateUse.CLIENTS))
                .hasSize(1);
    }

    @Test
    void manyHyphensDoNotOverflowTheStack() throws Exception {
        byte[] file = (BEGIN + "\n" + "a-".repeat(100_000) + "\n" + END).getBytes(UTF_8);
        assertThat(PemFile.read(file, new char[0]).certificates()).isEmpty();
    }
}
