package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Await;
import zabra.interop.server.Kdc;
import zabra.network.sasl.QuorumExchange;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.QuorumSaslOptions;

/** Two servers and the tickets between them, without the servers. */
final class TicketsTest {
    private static final String KRB5_CONF = "java.security.krb5.conf";
    private static final long TICKET_SECONDS = 3600;

    @TempDir static Path directory;

    private static Kdc kdc;
    private static Path service;

    @BeforeAll
    static void start() throws Exception {
        kdc = Kdc.start(directory.resolve("kdc"));
        kdc.limitTickets(TICKET_SECONDS);
        service = kdc.keytab("zkquorum/localhost");
        System.setProperty(KRB5_CONF, kdc.config().toString());
    }

    @AfterAll
    static void stop() throws Exception {
        System.clearProperty(KRB5_CONF);
        kdc.close();
    }

    private static String section(String name, String principal, Path keytab) {
        return """
        %s {
            com.sun.security.auth.module.Krb5LoginModule required
            useKeyTab=true storeKey=true useTicketCache=false refreshKrb5Config=true
            keyTab="%s" principal="%s@%s";
        };
        """
                .formatted(name, keytab, principal, Kdc.REALM);
    }

    /** A server that is of this host, and connects as this principal. */
    private static QuorumLogins logins(String learner, Path keytab) throws IOException {
        return logins(learner, keytab, "localhost", false);
    }

    private static QuorumLogins logins(
            String learner, Path keytab, String member, boolean canonical) throws IOException {
        Path jaas =
                Files.writeString(
                        Files.createTempFile(directory, "jaas", ".conf"),
                        section("QuorumServer", "zkquorum/localhost", service)
                                + section("QuorumLearner", learner, keytab));
        return QuorumLogins.start(
                new QuorumSaslOptions(
                        jaas,
                        "QuorumServer",
                        "QuorumLearner",
                        "zkquorum/_HOST",
                        canonical,
                        true,
                        true,
                        true),
                () -> Set.of(member));
    }

    private static void meet(QuorumExchange proving, QuorumExchange asking) throws SaslException {
        byte[] token = new byte[0];
        while (!asking.isComplete()) {
            token = asking.answer(proving.answer(token));
        }
        assertThat(proving.isComplete()).isTrue();
    }

    @Test
    void aTicketThatHasExpiredIsRenewed() throws Exception {
        kdc.limitTickets(1);
        QuorumLogins logins;
        KerberosTicket younger;
        try {
            logins = logins("zkquorum/localhost", service);
            younger = ticket();
        } finally {
            kdc.limitTickets(TICKET_SECONDS);
        }
        Await.until("the tickets are old", Duration.ofSeconds(60), () -> !younger.isCurrent());
        meet(logins.connect("localhost"), logins.accept());
    }

    private static KerberosTicket ticket() throws Exception {
        Path jaas =
                Files.writeString(
                        directory.resolve("own.conf"),
                        section("Own", "zkquorum/localhost", service));
        LoginContext login =
                new LoginContext(
                        "Own",
                        null,
                        null,
                        Configuration.getInstance(
                                "JavaLoginConfig", new java.security.URIParameter(jaas.toUri())));
        login.login();
        return login.getSubject().getPrivateCredentials(KerberosTicket.class).iterator().next();
    }

    @Test
    void aNewKeytabIsTakenUp() throws Exception {
        QuorumLogins old = logins("zkquorum/localhost", service);
        meet(old.connect("localhost"), old.accept());
        kdc.renewKey("zkquorum/localhost", service);
        QuorumLogins young = logins("zkquorum/localhost", service);
        meet(young.connect("localhost"), old.accept());
    }

    @Test
    void aPrincipalOfAHostThatTheConfigDoesNotNameIsRefused() throws Exception {
        QuorumLogins logins = logins("hbase/elsewhere", kdc.keytab("hbase/elsewhere"));
        assertThatThrownBy(() -> meet(logins.connect("localhost"), logins.accept()))
                .isInstanceOf(SaslException.class)
                .hasMessageStartingWith(
                        "it is hbase/elsewhere@EXAMPLE.COM, and the configuration has no");
    }

    @Test
    void aServiceThatNobodyKnowsIsNamed() throws Exception {
        QuorumLogins logins = logins("zkquorum/localhost", service);
        assertThatThrownBy(() -> meet(logins.connect("nowhere"), logins.accept()))
                .isInstanceOf(SaslException.class)
                .hasMessageContaining("does not know the requested service");
    }

    /** The configuration has 127.0.0.1, and the principals have its real name, localhost. */
    @Test
    void canonicalNamesAreUsedForTheTicketAndForTheAcceptedHosts() throws Exception {
        QuorumLogins canonical = logins("zkquorum/localhost", service, "127.0.0.1", true);
        meet(canonical.connect("127.0.0.1"), canonical.accept());

        QuorumLogins literal = logins("zkquorum/localhost", service, "127.0.0.1", false);
        assertThatThrownBy(() -> meet(literal.connect("127.0.0.1"), canonical.accept()))
                .hasMessageContaining("zkquorum/127.0.0.1: the KDC does not know");
        assertThatThrownBy(() -> meet(canonical.connect("127.0.0.1"), literal.accept()))
                .hasMessageContaining("kerberos.canonicalizeHostNames=true");
    }

    @Test
    void aPrincipalWithoutAHostIsRefused() throws Exception {
        QuorumLogins logins = logins("eve", kdc.keytab("eve"));
        assertThatThrownBy(() -> meet(logins.connect("localhost"), logins.accept()))
                .isInstanceOf(SaslException.class)
                .hasMessageStartingWith("it is eve@EXAMPLE.COM, and the configuration has no");
    }
}
