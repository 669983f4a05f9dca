package zabra.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.json.JsonObject;
import zabra.peer.access.AccessControl;
import zabra.peer.access.StoredAccess;
import zabra.peer.exchange.TreeLock;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;

class TreeBrowserTest {
    private final DataTree tree = new DataTree(new TreeOptions(false, false, true), 1);
    private final Acls acls = new Acls(List.of(), false);
    private final AccessControl access = new AccessControl(acls, 0);
    private final TreeBrowser browser = new TreeBrowser(tree, new TreeLock(), acls, access);

    private void apply(Txn txn) {
        tree.apply(new LoggedTxn(1, 0, tree.lastZxid() + 1, 0, txn, false, 0), TreeListener.NONE);
    }

    private void create(String path, List<Acl> acl) {
        apply(new Txn.Create(OpCode.CREATE, path, Slice.of(new byte[0]), acl, false, -1));
    }

    private List<String> fill(int count, String suffix) {
        create("/p", Acl.OPEN);
        List<String> names = IntStream.range(0, count).mapToObj(i -> i + suffix).sorted().toList();
        names.forEach(name -> create("/p/" + name, Acl.OPEN));
        return names;
    }

    private static List<String> names(JsonObject page) {
        return Pattern.compile("\"name\":\"([^\"]*)")
                .matcher(page.toString())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"2500, 0", "120, 5000", "3, 70000"})
    void boundedPagesHaveEveryChildOnceAndInOrder(int count, int nameLength) throws ApiException {
        List<String> all = fill(count, "x".repeat(nameLength));
        List<String> seen = new ArrayList<>();
        while (seen.size() < count) {
            JsonObject page =
                    browser.list(
                            "/p",
                            new NameFilter(""),
                            seen.isEmpty() ? "" : seen.getLast(),
                            List.of());
            assertThat(page.toString())
                    .startsWith("{\"matches\":" + count + ",\"before\":" + seen.size() + ",")
                    .hasSizeLessThan(80_000);
            assertThat(names(page)).hasSizeBetween(1, ChildPage.NAMES_MAX);
            seen.addAll(names(page));
        }
        assertThat(seen).isEqualTo(all);
    }

    @ParameterizedTest
    @CsvSource({"300, 0", "40, 5000", "3, 70000"})
    void thePageAroundANameHasThatName(int count, int nameLength) throws ApiException {
        List<String> all = fill(count, "x".repeat(nameLength));
        for (String name : all) {
            List<String> page = names(browser.listAround("/p", name, List.of()));
            assertThat(page).contains(name);
            assertThat(all).containsSequence(page);
        }
    }

    @Test
    void anExportRefusesMoreChildrenThanItCanRemember() {
        fill(100, "x".repeat(50_000));
        ExportOrder order = new ExportOrder("/p");
        assertThatThrownBy(() -> order.next(browser.childrenFor(List.of())))
                .hasMessageContaining("too many children");
    }

    @Test
    void aSliceIsSmallAndRepeatsNoChildWhenTheParentShrinks() {
        List<String> all = fill(10_000, "");
        List<String> seen = new ArrayList<>();
        ZnodeView view = new ZnodeView();
        ZnodeView.ChildVisitor visitor =
                (utf8, from, to, _) ->
                        seen.add(new String(utf8, from, to - from, StandardCharsets.UTF_8));
        tree.find("/p", view);
        long cursor = view.childSlice(0, visitor);
        assertThat(seen).hasSizeBetween(1, 1024);
        all.stream().skip(200).forEach(name -> apply(new Txn.Delete(OpCode.DELETE, "/p/" + name)));
        tree.find("/p", view);
        assertThat(view.childSlice(cursor, visitor)).isEqualTo(-1);
        assertThat(seen).doesNotHaveDuplicates().containsAll(all.subList(0, 200));
    }

    @Test
    void showsNothingOfAZnodeThatTheUserMayNotRead() {
        create("/secret", List.of(new Acl(Acl.ALL & ~Acl.READ, Id.ANYONE)));
        create("/secret/secret-name", Acl.OPEN);
        NameFilter filter = new NameFilter("SECRET");
        assertThat(browser.search("/", filter, List.of()).toString())
                .endsWith("\"unreadable\":1,\"rows\":[{\"name\":\"secret\"}]}");
        assertThatThrownBy(() -> browser.list("/secret", filter, "", List.of()))
                .isInstanceOf(ApiException.class);
        assertThat(names(browser.search("/", filter, List.of(Acls.SUPER))))
                .containsExactly("secret", "secret/secret-name");
    }

    @ParameterizedTest
    @CsvSource({Acl.READ + ", may not list /p/z", Acl.DELETE + ", may not delete /p/z/child"})
    void aDeleteIsRefusedForAnObstacleBehindItsFirstStep(int lacking, String message)
            throws ApiException {
        fill(3_000, "");
        browser.checkDelete("/p", List.of(), browser.confirmedAt(browser.zxid()));
        create("/p/z", List.of(new Acl(Acl.ALL & ~lacking, Id.ANYONE)));
        create("/p/z/child", Acl.OPEN);
        assertThatThrownBy(() ->
                        browser.checkDelete("/p", List.of(), browser.confirmedAt(browser.zxid())))
                .hasMessageContaining(message);
        browser.checkDelete("/p", List.of(Acls.SUPER), browser.confirmedAt(browser.zxid()));
    }

    @Test
    void aDeleteTakesNewLocksButNoOtherNewZnodes() throws ApiException {
        fill(1, "");
        ConfirmedZnodes confirmed = browser.confirmedAt(browser.zxid());
        apply(new Txn.CreateSession(1000));
        create("/p/locks", Acl.OPEN);
        apply(new Txn.Create(OpCode.CREATE, "/p/locks/a", null, Acl.OPEN, true, -1));
        browser.checkDelete("/p", List.of(), confirmed);
        assertThat(browser.nextToDelete("/p", List.of(), confirmed))
                .containsExactlyInAnyOrder("/p/0", "/p/locks/a", "/p/locks", "/p")
                .endsWith("/p");

        apply(new Txn.Create(OpCode.CREATE, "/p/new", Slice.of(new byte[1]), Acl.OPEN, false, -1));
        apply(new Txn.Create(OpCode.CREATE, "/p/new/a", null, Acl.OPEN, true, -1));
        assertThatThrownBy(() -> browser.checkDelete("/p", List.of(), confirmed))
                .hasMessageContaining("has added znodes");
    }

    @Test
    void aDeleteIsRefusedByTheAccessRules() {
        fill(3_000, "");
        enforce("protect /p/2999\n[a]\nclient world:anyone\nsubtree /p read");
        assertThatThrownBy(() ->
                        browser.checkDelete("/p", List.of(), browser.confirmedAt(browser.zxid())))
                .hasMessageContaining("may not delete /p/2999");
    }

    private void enforce(String rules) {
        byte[] data = StoredAccess.NONE.trying(rules, 1).text().getBytes(StandardCharsets.UTF_8);
        apply(
                new Txn.Create(
                        OpCode.CREATE, StoredAccess.PATH, Slice.of(data), Acl.OPEN, false, -1));
        access.update(tree, 0, 0);
    }

    @Test
    void aSearchSaysWhetherItStoppedEarly() {
        fill(500, "x");
        JsonObject many = browser.search("/", new NameFilter("x"), List.of());
        assertThat(names(many)).hasSize(ChildPage.NAMES_MAX);
        assertThat(many.toString()).contains("\"complete\":false");
        assertThat(browser.search("/", new NameFilter("499x"), List.of()).toString())
                .contains("\"complete\":true", "p/499x");
    }

    @Test
    void theAccessRulesHideChildrenFromListsAndSearches() {
        fill(1, "secret");
        enforce("[a]\nclient world:anyone\nznode / read");
        assertThat(browser.isReadable("/p", List.of())).isFalse();
        assertThat(names(browser.search("/", new NameFilter("secret"), List.of()))).isEmpty();
        assertThat(names(browser.search("/", new NameFilter("secret"), List.of(Acls.SUPER))))
                .hasSize(1);
    }
}
