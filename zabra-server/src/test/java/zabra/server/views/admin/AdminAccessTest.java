package zabra.server.views.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.network.http.HttpCall;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;
import zabra.tree.acl.IpAuthProvider;

class AdminAccessTest {
    private boolean restricted;

    private boolean allows(int permissions, boolean behindProxy, String forwardedFor) {
        AdminAccess access =
                new AdminAccess(
                        new Acls(List.of(new IpAuthProvider()), false),
                        null,
                        () -> List.of(new Acl(permissions, new Id("ip", "192.0.2.1"))),
                        _ -> restricted,
                        _ -> false,
                        _ -> path -> path,
                        behindProxy);
        HttpCall call =
                new HttpCall(
                        "GET",
                        "/",
                        Map.of(),
                        Map.of("authorization", "ip", "x-forwarded-for", forwardedFor),
                        "127.0.0.1",
                        false,
                        Optional.empty(),
                        InputStream.nullInputStream());
        return access.operator(call).refusal().isEmpty();
    }

    @Test
    void onlyTheAddressThatTheProxyAddedCounts() {
        assertThat(allows(Acl.ALL, true, "192.0.2.2, 192.0.2.1")).isTrue();
        assertThat(allows(Acl.ALL, true, "192.0.2.1, 192.0.2.2")).isFalse();
        assertThat(allows(Acl.ALL, true, "192.0.2.1,")).isFalse();
        assertThat(allows(Acl.ALL, false, "192.0.2.1")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {Acl.READ, Acl.WRITE, Acl.CREATE, Acl.DELETE, Acl.ADMIN})
    void everyPermissionIsNeeded(int missing) {
        assertThat(allows(Acl.ALL & ~missing, true, "192.0.2.1")).isFalse();
    }

    @Test
    void theRootsAclIsNoWayAroundAccessRules() {
        restricted = true;
        assertThat(allows(Acl.ALL, true, "192.0.2.1")).isFalse();
    }
}
