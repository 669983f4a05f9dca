package zabra.server.telemetry.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tree.prepare.AskedChange;

/** Lines as Apache ZooKeeper 3.9.5 wrote them. */
final class AuditEntryTest {
    private static final List<Id> BOB =
            List.of(new Id("ip", "127.0.0.1"), new Id("digest", "bob:hash"), new Id("super", ""));

    private static String line(AskedChange change, String result) {
        return new AuditEntry(0x100000d07f40000L, null, BOB, "/127.0.0.1:4711", change, result)
                .line();
    }

    @Test
    void hasTheFieldsOfTheReferenceInTheirOrder() {
        assertThat(line(new AskedChange("create", "/a", "persistent", List.of()), "success"))
                .isEqualTo(
                        "session=0x100000d07f40000\tuser=bob,127.0.0.1\tip=127.0.0.1\t"
                                + "operation=create\tznode=/a\tznode_type=persistent\t"
                                + "result=success");
        assertThat(line(new AskedChange("setAcl", "/a", "", Acl.OPEN), "failure"))
                .endsWith("operation=setAcl\tznode=/a\tacl=world:anyone:cdrwa\tresult=failure");
    }

    @Test
    void whatClientsWriteStaysInItsField() {
        assertThat(line(new AskedChange("create", "/a\tresult=x\n\r", "", List.of()), "failure"))
                .contains("znode=/a\\u0009result=x\\u000a\\u000d\tresult=failure");
    }

    @Test
    void readsAddressesAsJavaPrintsThem() {
        assertThat(AuditEntry.host("/0:0:0:0:0:0:0:1:4711")).isEqualTo("0:0:0:0:0:0:0:1");
        assertThat(AuditEntry.host("/[::1]:4711")).isEqualTo("::1");
    }

    @Test
    void anAclShowsNoHashAndNoPassword() {
        List<Acl> acl =
                Stream.of(
                                new Id("digest", "bob:hash"),
                                new Id("auth", "bob:password"),
                                new Id("ip", "::1"),
                                new Id("san", "spiffe://a/b"),
                                new Id(null, null))
                        .map(id -> new Acl(Acl.READ, id))
                        .toList();
        assertThat(line(new AskedChange("setAcl", "/a", "", acl), "failure"))
                .contains(
                        "\tacl=digest:bob:x:r,auth:bob:x:r,ip:::1:r,san:spiffe://a/b:r,null:null:r"
                                + "\t");
    }

    @Test
    void oneNameDoesNotLookLikeTwo() {
        List<Id> ids = List.of(new Id("digest", "alice,10.1.1.1:hash"), new Id("x509", "CN=a,O=b"));
        List<Acl> acl = List.of(new Acl(Acl.READ, new Id("x509", "CN=a:r,world:anyone")));
        assertThat(
                        new AuditEntry(
                                        0,
                                        null,
                                        ids,
                                        null,
                                        new AskedChange("setAcl", "/a", "", acl),
                                        "failure")
                                .line())
                .contains(
                        "user=alice\\u002c10.1.1.1,CN=a,O=b\t",
                        "acl=x509:CN=a:r\\u002cworld:anyone:r\t");
    }
}
