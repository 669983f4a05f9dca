package zabra.interop.javaclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.client.Identity;
import zabra.client.Login;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.Kdc;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.tools.connect.ClientSettings;

/** Clients that log in by Kerberos. */
final class KerberosClientTest {
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String KRB5_CONF = "java.security.krb5.conf";
    private static final String JAAS_FILE = "java.security.auth.login.config";
    private static final long TICKET_SECONDS = 3600;

    /** Of the servers here, as their clients know it. */
    private static final String SERVICE = "zookeeper/localhost";

    @TempDir static Path directory;

    private static Kdc kdc;
    private static Path jaas;
    private static ServerProcess server;
    private static Configuration before;

    @BeforeAll
    static void start() throws Exception {
        kdc = Kdc.start(directory.resolve("kdc"));
        kdc.limitTickets(TICKET_SECONDS);
        jaas = jaas("jaas.conf", SERVICE, kdc.keytab(SERVICE));
        kdc.keytab("other/localhost");
        before = Configuration.getConfiguration();
        Configuration.setConfiguration(
                new Keytabs(
                        Map.of(
                                "hbase/host1", kdc.keytab("hbase/host1"),
                                "ann", kdc.keytab("ann"),
                                "root", kdc.keytab("root"))));
        System.setProperty(KRB5_CONF, kdc.config().toString());
        server = start("server", options().with("superUser", "root@" + Kdc.REALM));
    }

    @AfterAll
    static void stop() throws Exception {
        Configuration.setConfiguration(before);
        System.clearProperty(KRB5_CONF);
        server.close();
        kdc.close();
    }

    private static ServerProcess start(String name, ServerOptions options) throws IOException {
        return ServerProcess.start(
                ServerKind.underTest(), Files.createTempDirectory(directory, name), options);
    }

    private static Path jaas(String name, String principal, Path keytab) throws Exception {
        return Files.writeString(
                directory.resolve(name),
                """
                Server {
                    %s required useKeyTab=true storeKey=true useTicketCache=false
                    keyTab="%s" principal="%s@%s";
                };
                """
                        .formatted(MODULE, keytab, principal, Kdc.REALM));
    }

    private static ServerOptions options() {
        return ServerOptions.defaults()
                .with(
                        "authProvider.1",
                        "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .withProperty(KRB5_CONF, kdc.config().toString())
                .withProperty(JAAS_FILE, jaas.toString());
    }

    /** A client's section is its principal's name. */
    private static final class Keytabs extends Configuration {
        private final Map<String, Path> keytabs;

        Keytabs(Map<String, Path> keytabs) {
            this.keytabs = keytabs;
        }

        @Override
        public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            Path keytab = keytabs.get(name);
            return keytab == null
                    ? null
                    : new AppConfigurationEntry[] {
                        new AppConfigurationEntry(
                                MODULE,
                                LoginModuleControlFlag.REQUIRED,
                                Map.of(
                                        "useKeyTab",
                                        "true",
                                        "keyTab",
                                        keytab.toString(),
                                        "principal",
                                        name + "@" + Kdc.REALM,
                                        "refreshKrb5Config",
                                        "true"))
                    };
        }
    }

    private static ZKClientConfig client(String principal, String service) {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, principal);
        config.setProperty("zookeeper.server.principal", service + "@" + Kdc.REALM);
        return config;
    }

    private static ZooKeeper open(ServerProcess to, String principal) throws Exception {
        return ConnectedClient.open(to.connectString(), client(principal, SERVICE));
    }

    private static List<ClientInfo> whoIs(String principal, ServerProcess to) throws Exception {
        ZooKeeper client = open(to, principal);
        List<ClientInfo> identities = client.whoAmI();
        client.close();
        return identities;
    }

    @Test
    void aClientIsItsPrincipal() throws Exception {
        ZooKeeper hbase = open(server, "hbase/host1");
        assertThat(hbase.whoAmI()).contains(new ClientInfo("sasl", "hbase/host1@EXAMPLE.COM"));
        // Its client asks this list for null, which List.of() does not take.
        List<ACL> its =
                Arrays.asList(new ACL(Perms.ALL, new Id("sasl", "hbase/host1@EXAMPLE.COM")));
        hbase.create("/its", new byte[1], its, CreateMode.PERSISTENT);
        assertThat(hbase.getData("/its", false, null)).hasSize(1);
        ZooKeeper ann = open(server, "ann");
        assertThatThrownBy(() -> ann.getData("/its", false, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
        ZooKeeper root = open(server, "root");
        assertThat(root.getData("/its", false, null)).hasSize(1);
        root.close();
        ann.close();
        hbase.close();
    }

    /** Refreshes the JVM's Kerberos configuration: other tests in this JVM had their own KDC. */
    @Test
    void ourClientLogsInByAJaasFile() throws Exception {
        Path file = directory.resolve("eve.conf");
        Files.writeString(
                file,
                """
                Client {
                    %s required useKeyTab=true refreshKrb5Config=true
                    keyTab="%s" principal="eve@%s";
                };
                """
                        .formatted(MODULE, kdc.keytab("eve"), Kdc.REALM));
        Path properties =
                Files.writeString(
                        directory.resolve("eve.properties"),
                        "java.security.auth.login.config=" + file);
        // The connect string has 127.0.0.1, and the server's principal has its real name.
        Login login = ClientSettings.read(null, properties).login().orElseThrow();
        try (ZabraClient eve = ZabraClient.to(server.connectString()).login(login).connect()) {
            assertThat(eve.whoAmI().await()).contains(new Identity("sasl", "eve@EXAMPLE.COM"));
        }
    }

    @Test
    void ourClientLogsInWithASubject() throws Exception {
        LoginContext context = new LoginContext("ann");
        context.login();
        String byName = server.connectString().replace("127.0.0.1", "localhost");
        try (ZabraClient ann =
                ZabraClient.to(byName)
                        .login(Login.kerberos(context::getSubject, "zookeeper"))
                        .connect()) {
            assertThat(ann.whoAmI().await()).contains(new Identity("sasl", "ann@EXAMPLE.COM"));
        }
    }

    /** The same of the reference, seen with these very keys. */
    @ParameterizedTest
    @CsvSource({
        "kerberos.removeHostFromPrincipal=true, hbase@EXAMPLE.COM",
        "kerberos.removeRealmFromPrincipal=true, hbase/host1",
        "kerberos.removeHostFromPrincipal=true kerberos.removeRealmFromPrincipal=true, hbase",
        "security.auth_to_local=RULE:[2:$1-$2]s/host//, hbase-1/host1@EXAMPLE.COM",
        "security.auth_to_local=RULE:[1:$1], hbase/host1@EXAMPLE.COM",
    })
    void keysShortenWhoItIs(String keys, String expected) throws Exception {
        ServerOptions options = options();
        for (String key : keys.split(" (?=kerberos)", -1)) {
            String[] pair = key.split("=", 2);
            options = options.withProperty("zookeeper." + pair[0], pair[1]);
        }
        try (ServerProcess brief = start("brief", options)) {
            assertThat(whoIs("hbase/host1", brief)).contains(new ClientInfo("sasl", expected));
        }
    }

    /** What a server that runs for months relies on: to accept clients it needs no ticket. */
    @Test
    void aServerWhoseOwnTicketHasExpiredAcceptsClients() throws Exception {
        kdc.limitTickets(1);
        try (ServerProcess old = start("old", options())) {
            KerberosTicket younger = ticket("root");
            kdc.limitTickets(TICKET_SECONDS);
            Await.until("the tickets are old", Duration.ofSeconds(60), () -> !younger.isCurrent());
            assertThat(whoIs("ann", old)).contains(new ClientInfo("sasl", "ann@EXAMPLE.COM"));
        } finally {
            kdc.limitTickets(TICKET_SECONDS);
        }
    }

    private static KerberosTicket ticket(String principal) throws Exception {
        LoginContext login = new LoginContext(principal);
        login.login();
        return login.getSubject().getPrivateCredentials(KerberosTicket.class).iterator().next();
    }

    @Test
    void aClientWithoutATicketIsRefusedWhereAllMustLogIn() throws Exception {
        ServerOptions strict = options().with("sessionRequireClientSASLAuth", "true");
        try (ServerProcess server = start("strict", strict)) {
            assertThat(whoIs("ann", server)).contains(new ClientInfo("sasl", "ann@EXAMPLE.COM"));
            ZooKeeper nobody = ConnectedClient.open(server.connectString());
            assertThatThrownBy(() -> nobody.exists("/", false))
                    .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
            nobody.close();
            assertThat(server.log()).contains("it has not authenticated");
        }
    }

    @Test
    void aClientOfAnotherServiceIsRefused() throws Exception {
        Events events = new Events();
        ZooKeeper client =
                new ZooKeeper(
                        server.connectString(),
                        ConnectedClient.TIMEOUT_MILLIS,
                        events,
                        client("ann", "other/localhost"));
        events.await(KeeperState.AuthFailed);
        client.close();
        assertThat(server.log()).contains("its ticket is for another service");
    }

    @Test
    void aWrongKeytabStopsTheStart() throws Exception {
        Path wrong = jaas("wrong.conf", SERVICE, kdc.keytab("zookeeper/elsewhere"));
        ServerOptions options = options().withProperty(JAAS_FILE, wrong.toString());
        assertThatThrownBy(() -> start("wrong", options))
                .hasMessageContaining("has no key for zookeeper/localhost@EXAMPLE.COM");
    }

    /** After a power cut the key distribution centre may be the last to come back. */
    @Test
    void aServerStartsWhileNoKdcAnswers() throws Exception {
        String nowhere = Integer.toString(OwnPorts.next());
        Path config =
                Files.writeString(
                        directory.resolve("nowhere.conf"),
                        Files.readString(kdc.config())
                                .replaceFirst("127.0.0.1:\\d+", "127.0.0.1:" + nowhere));
        try (ServerProcess early =
                start("early", options().withProperty(KRB5_CONF, config.toString()))) {
            assertThat(whoIs("ann", early)).contains(new ClientInfo("sasl", "ann@EXAMPLE.COM"));
        }
    }
}
