package zabra.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.network.client.LocalConnection;
import zabra.protocol.Id;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.events.ManualClock;

class LoginsTest {
    private final ManualClock clock = new ManualClock();
    private final Logins logins =
            new Logins(
                    (client, password) -> new UserSession(null, null, clock, client, password),
                    user -> user.identities().contains(new Id("x509", "admin")),
                    clock);

    private UserSession find(String host, String subject) throws ApiException {
        clock.millis++;
        return logins.find(
                new LocalConnection.Client(host, true, List.of(new Id("x509", subject))), "");
    }

    @Test
    void manyUsersOfOneAddressDisplaceOnlyEachOther() throws ApiException {
        UserSession operator = find("192.0.2.1", "operator");
        UserSession first = find("192.0.2.2", "first");
        for (int i = 0; i < Logins.USERS_MAX; i++) {
            find("192.0.2.2", "user" + i);
        }
        assertThat(find("192.0.2.1", "operator")).isSameAs(operator);
        assertThat(find("192.0.2.2", "first")).isNotSameAs(first);
    }

    @Test
    void anIdleLoginEnds() throws ApiException {
        UserSession idle = find("192.0.2.1", "idle");
        UserSession later = find("192.0.2.1", "later");
        clock.millis += Logins.IDLE_MILLIS;
        logins.closeIdle();
        assertThat(find("192.0.2.1", "later")).isSameAs(later);
        assertThat(find("192.0.2.1", "idle")).isNotSameAs(idle);
    }

    @Test
    void offersNoSaslLoginInPlainTextOverTheNetwork() {
        assertThat(offer("192.0.2.1", false)).contains("digest").doesNotContain("sasl");
        assertThat(offer("192.0.2.1", true)).contains("sasl");
        assertThat(offer("0:0:0:0:0:0:0:1", false)).contains("sasl");
    }

    private String offer(String host, boolean secure) {
        UserSession user =
                new UserSession(
                        null,
                        null,
                        clock,
                        new LocalConnection.Client(host, secure, List.of()),
                        Optional.empty());
        return new LoginApi(
                        () -> ServerConfig.standalone(Path.of("data"), 0),
                        () -> true,
                        logins,
                        1,
                        _ -> true)
                .describe(user)
                .toString();
    }

    @Test
    void strangersBehindTheSameProxyDoNotDisplaceAnAdministrator() throws ApiException {
        UserSession admin = find("192.0.2.1", "admin");
        for (int i = 0; i < 2 * Logins.USERS_MAX; i++) {
            find("192.0.2.1", "user" + i);
        }
        assertThat(find("192.0.2.1", "admin")).isSameAs(admin);
    }
}
