package zabra.tools.subtree;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.export.NodeJson;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tools.connect.Credential;
import zabra.tools.connect.TestServer;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tree.acl.DigestAuthProvider;

/** A plan fails if the server would refuse one of its writes, and only then. */
final class TrialTest {
    private static final String OPEN = "world:anyone:cdrwa";

    @TempDir Path home;
    private TestServer server;
    private ZabraClient client;
    private final List<Credential> logins = new ArrayList<>();
    private MergeRules rules = new MergeRules(true, true, true);
    private Plan plan;
    private final List<String> lines = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        server = TestServer.start(home.resolve("data"), "enforceQuota=true");
        client = server.client();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void add(String path, String data, String acl, String kind) {
        lines.add(
                "{\"path\":\"%s\",\"data\":\"%s\",\"acl\":[\"%s\"],\"kind\":\"%s\",\"ttl\":1000}"
                        .formatted(path, data, acl, kind));
    }

    private void add(String path, String acl) {
        add(path, "", acl, "persistent");
    }

    /** The last znode is in a later multi than the first. */
    private void addMany(String parent) {
        for (int i = 0; i < StepWriter.OPERATIONS_MAX + 1; i++) {
            add(parent + "/n" + i, OPEN);
        }
    }

    private void logIn(String secret) throws InterruptedException {
        logins.add(new Credential("digest", secret));
        logins.getLast().addTo(client).await();
    }

    private static String owned(String secret) {
        return "digest:" + DigestAuthProvider.digest("SHA1", secret) + ":cdrwa";
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("data/version-2/log.1"), ISO_8859_1);
    }

    private Merge plan() throws Exception {
        String text =
                "{\"format\":\"zabra-export\",\"version\":1,\"root\":\"/shop\"}\n%s\n{\"end\":true,\"znodes\":%d,\"crc32c\":\"edited\"}"
                        .formatted(String.join("\n", lines), lines.size());
        Merge merge =
                new Import(
                        client,
                        logins,
                        Files.writeString(home.resolve("export"), text),
                        null,
                        rules,
                        _ -> {});
        plan = new Plan(0);
        merge.plan(plan);
        return merge;
    }

    private void assertRefused(String... words) {
        assertThatIOException()
                .isThrownBy(this::plan)
                .withMessageContainingAll(words)
                .withMessageEndingWith("Nothing was changed");
    }

    private void create(String path, int permissions) throws InterruptedException {
        client.create(
                        path,
                        new byte[0],
                        CreateMode.PERSISTENT,
                        List.of(new Acl(permissions, Id.ANYONE)))
                .await();
    }

    @ParameterizedTest
    @CsvSource({
        "sasl:shop:cdrwa, persistent, 0, with sasl:shop:cdrwa: the servers do not accept its ACL",
        "world:everyone:r, persistent, 0, with world:everyone:r",
        "world:anyone:r, ttl, 0, extendedTypesEnabled",
        "world:anyone:r, persistent, 1100000, jute.maxbuffer"
    })
    void theLastZnodeIsRefusedBeforeTheFirstIsWritten(
            String acl, String kind, int length, String cause) throws Exception {
        add("/shop", OPEN);
        addMany("/shop");
        add("/shop/z", "x".repeat(length), acl, kind);
        assertRefused("refuse /shop/z", cause);
        assertThat(client.exists("/shop").await()).isEmpty();
    }

    @Test
    void theLargestZnodeThatFitsIsImportedAndOneMoreByteIsRefused() throws Exception {
        // The header, the operation with its path, ACL and flags, and the end of the multi.
        int fits = 0xfffff - 8 - (9 + 9 + 4 + 27 + 4) - 9;
        add("/shop", "x".repeat(fits + 1), OPEN, "persistent");
        assertRefused("jute.maxbuffer");
        lines.clear();
        add("/shop", "x".repeat(fits), OPEN, "persistent");
        plan().apply(_ -> {});
        assertThat(client.get("/shop").await().data()).hasSize(fits);
    }

    @ParameterizedTest
    @CsvSource({"create, 4, /shop/new", "delete, 8, /shop/old", "data, 2, /shop", "acl, 16, /shop"})
    void aMissingRightIsRefused(String change, int missing, String path) throws Exception {
        Acl acl = new Acl(Acl.ALL & ~missing, Id.ANYONE);
        create("/shop", Acl.ALL);
        create("/shop/old", Acl.ALL);
        client.setAcl("/shop", List.of(acl), -1).await();
        add("/shop", "new", change.equals("acl") ? OPEN : NodeJson.entry(acl), "persistent");
        add("/shop/new", OPEN);
        assertRefused("refuse " + path + ": an ACL forbids");
        assertThat(client.children("/shop").await().names()).containsExactly("old");
        assertThat(client.get("/shop").await().data()).isEmpty();
    }

    @Test
    void aPlannedParentThatLocksTheSessionOutIsRefused() {
        add("/shop", "ip:192.0.2.1:cdrwa");
        add("/shop/a", OPEN);
        assertRefused("refuse /shop/a: an ACL forbids");
    }

    @Test
    void aRightThatThePlanItselfGivesIsEnough() throws Exception {
        create("/shop", Acl.READ | Acl.ADMIN);
        add("/shop", OPEN);
        addMany("/shop");
        Merge merge = plan();
        assertThat(client.getAcl("/shop").await().stat().aversion()).isZero();
        merge.apply(_ -> {});
        assertThat(client.children("/shop").await().names()).hasSize(lines.size() - 1);
    }

    private void limitCount(int count) throws InterruptedException {
        client.create("/zookeeper/quota/shop", null).await();
        client.create(
                        "/zookeeper/quota/shop/zookeeper_limits",
                        ("count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=" + count)
                                .getBytes(UTF_8))
                .await();
        client.create("/zookeeper/quota/shop/zookeeper_stats", "count=0,bytes=0".getBytes(UTF_8))
                .await();
    }

    @Test
    void aFullQuotaIsRefused() throws Exception {
        create("/shop", Acl.ALL);
        limitCount(1);
        add("/shop", OPEN);
        addMany("/shop");
        assertRefused("a quota forbids");
    }

    @Test
    void theDeletesOfAnEarlierMultiMakeRoom() throws Exception {
        add("/shop", OPEN);
        add("/shop/a", OPEN);
        addMany("/shop/a");
        plan().apply(_ -> {});
        limitCount(lines.size());
        lines.replaceAll(line -> line.replace("/shop/a", "/shop/b"));
        plan().apply(_ -> {});
        assertThat(client.children("/shop").await().names()).containsExactly("b");
    }

    @Test
    void anUndoAsksTheServerToo() throws Exception {
        create("/shop", Acl.ALL);
        create("/shop/a", Acl.ALL);
        try (Source source = Source.open(home.resolve("data").toString(), null, home)) {
            PastTree<SortedTree> past =
                    source.sortedTreeAt(
                            Moment.END, new Replay(false, _ -> {}, _ -> {}), Scratch.in(home));
            client.delete("/shop/a", -1).await();
            client.setAcl("/shop", Acl.READABLE, -1).await();
            Undo undo =
                    new Undo(
                            client,
                            List.of(),
                            past,
                            "/shop",
                            new MergeRules(false, false, true),
                            _ -> {});
            assertThatIOException()
                    .isThrownBy(() -> undo.plan(new Plan(0)))
                    .withMessageContaining("refuse /shop/a: an ACL forbids");
        }
    }

    @Test
    void aLastingRefusalAfterThePlanAdvisesNoOtherRun() throws Exception {
        create("/shop", Acl.ALL);
        add("/shop", OPEN);
        add("/shop/a", OPEN);
        Merge merge = plan();
        limitCount(1);
        assertThatIOException()
                .isThrownBy(() -> merge.apply(_ -> {}))
                .withMessageContaining("stopped at /shop/a")
                .withMessageNotContaining("Run the command again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLogGetsNoDataAndNoHash(boolean refused) throws Exception {
        logIn("ann:one");
        create("/shop", Acl.ALL);
        add("/shop", "secret-set", owned("ann:one"), "persistent");
        add("/shop/a", "secret-created", owned("ann:one"), "persistent");
        add("/shop/a/b", owned("bob:two"));
        add("/shop/fixed", "world:anyone:r");
        add("/shop/fixed/c", OPEN);
        if (refused) {
            add("/shop/z", "world:everyone:r");
            assertRefused("/shop/z");
        } else {
            plan();
        }
        assertThat(log())
                .contains("/shop/a/b", "/shop/fixed/c")
                .doesNotContain("secret", "ann:", DigestAuthProvider.digest("SHA1", "bob:two"));
    }

    @Test
    void anotherPasswordOfTheSameUserIsRefused() throws Exception {
        logIn("ann:staging");
        add("/shop", owned("ann:production"));
        add("/shop/a", OPEN);
        assertRefused("refuse /shop/a: an ACL forbids");
    }

    @Test
    void oneCreateStandsForItsSiblings() throws Exception {
        add("/shop", OPEN);
        addMany("/shop");
        plan();
        assertThat(log()).contains("/shop/n0").doesNotContain("/shop/n1");
    }

    @Test
    void aParentThatWasNotTriedStillGuardsItsChildren() {
        add("/shop", OPEN);
        add("/shop/a", "ip:192.0.2.1:cdrwa");
        add("/shop/b", "ip:192.0.2.1:cdrwa");
        add("/shop/b/c", OPEN);
        assertRefused("refuse /shop/b/c: an ACL forbids");
    }

    @Test
    void manySmallZnodesMeetALowLimitOfRequests() throws Exception {
        server.close();
        server = TestServer.start(home.resolve("small"), "jute.maxbuffer=20000");
        client = server.client();
        add("/shop", OPEN);
        addMany("/shop");
        assertRefused("jute.maxbuffer");
    }

    @Test
    void thePlanGoesOnAfterARefusal() throws Exception {
        create("/shop", Acl.READ);
        add("/shop", "world:anyone:r");
        for (int i = 0; i < 2 * StepWriter.OPERATIONS_MAX; i++) {
            add("/shop/n" + i, OPEN);
            add("/shop/n" + i + "/child", OPEN);
        }
        assertRefused("refuse /shop/n0: an ACL forbids");
        assertThat(plan.count(Step.Action.CREATE)).isEqualTo(lines.size() - 1);
    }

    @Test
    void theSumOfTheSequenceNumbersHasALimit() throws Exception {
        add("/shop", OPEN);
        for (String parent : List.of("/shop/a", "/shop/b")) {
            add(parent, OPEN);
            lines.add(lines.removeLast().replace("}", ",\"sequence\":60}"));
        }
        rules = new MergeRules(true, true, true, 119);
        assertRefused("by 120 in all", "--sequences-max allows 119");
        rules = new MergeRules(true, true, true, 120);
        plan().apply(_ -> {});
        assertThat(client.get("/shop/b").await().stat().cversion()).isEqualTo(120);
    }
}
