package zabra.interop.javaclient;

import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ClientInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.Identity;
import zabra.client.Login;
import zabra.client.ZabraClient;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** Clients that log in with a user's password, by SASL, to one server. */
final class SaslClientTest {
    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule";

    @TempDir static Path directory;

    private static ServerProcess server;
    private static Configuration before;

    @BeforeAll
    static void start() throws Exception {
        Path jaas = directory.resolve("jaas.conf");
        Files.writeString(
                jaas,
                "Server { "
                        + MODULE
                        + " required user_ann=\"4nn\" user_bob=\"b0b\" user_root=\"r\"; };");
        server =
                ServerProcess.start(
                        ServerKind.underTest(),
                        directory.resolve("server"),
                        ServerOptions.defaults()
                                .with(
                                        "authProvider.1",
                                        "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                                .with("superUser", "root")
                                .withProperty("java.security.auth.login.config", jaas.toString()));
        before = Configuration.getConfiguration();
        Configuration.setConfiguration(new Users());
    }

    @AfterAll
    static void stop() {
        Configuration.setConfiguration(before);
        server.close();
    }

    /** A client's section is {@code USER/PASSWORD}; there is no other. */
    private static final class Users extends Configuration {
        @Override
        public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            String[] user = name.split("/", 2);
            return user.length < 2
                    ? null
                    : new AppConfigurationEntry[] {
                        new AppConfigurationEntry(
                                MODULE,
                                LoginModuleControlFlag.REQUIRED,
                                Map.of("username", user[0], "password", user[1]))
                    };
        }
    }

    private static ZKClientConfig user(String name, String password) {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, name + "/" + password);
        // Its client knows no passwords otherwise.
        config.setProperty("zookeeper.fips-mode", "false");
        return config;
    }

    private static ZooKeeper open(String name, String password) throws Exception {
        return ConnectedClient.open(server.connectString(), user(name, password));
    }

    @Test
    void ourClientLogsInWithAPassword() throws Exception {
        try (ZabraClient ann =
                        ZabraClient.to(server.connectString())
                                .login(Login.digest("ann", "4nn"))
                                .connect();
                ZabraClient wrong =
                        ZabraClient.to(server.connectString())
                                .login(Login.digest("ann", "no"))
                                .connect()) {
            assertThat(ann.whoAmI().await()).contains(new Identity("sasl", "ann"));
            assertThatThrownBy(wrong.whoAmI()::await).hasMessage("authentication failed");
        }
    }

    @Test
    void aClientIsWhoLoggedIn() throws Exception {
        ZooKeeper ann = open("ann", "4nn");
        ann.create("/hers", new byte[1], CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        assertThat(ann.whoAmI()).contains(new ClientInfo("sasl", "ann"));
        assertThat(ann.getData("/hers", false, null)).hasSize(1);
        ZooKeeper bob = open("bob", "b0b");
        ZooKeeper nobody = ConnectedClient.open(server.connectString());
        for (ZooKeeper other : List.of(bob, nobody)) {
            assertThatThrownBy(() -> other.getData("/hers", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            other.close();
        }
        ZooKeeper root = open("root", "r");
        assertThat(root.getData("/hers", false, null)).hasSize(1);
        root.close();
        ann.close();
    }

    @Test
    void aWrongPasswordIsRefused() throws Exception {
        Events events = new Events();
        ZooKeeper client =
                new ZooKeeper(
                        server.connectString(),
                        ConnectedClient.TIMEOUT_MILLIS,
                        events,
                        user("ann", "wrong"));
        events.await(KeeperState.AuthFailed);
        assertThat(client.getState()).isEqualTo(ZooKeeper.States.AUTH_FAILED);
        client.close();
        assertThat(server.log()).contains("The SASL login of ").doesNotContain("4nn");
    }
}
