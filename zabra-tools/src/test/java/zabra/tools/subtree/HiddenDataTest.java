package zabra.tools.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.export.AclLetters;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.tools.connect.Credential;
import zabra.tools.connect.TestServer;
import zabra.tools.history.Mistake;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SessionSearch;
import zabra.tools.history.SortedChanges;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tree.acl.DigestAuthProvider;

/**
 * A merge shows a user only the data and the names that their own ACL shows that user, wherever the
 * merge stops. It takes nothing from a user whom both ACLs admit.
 */
final class HiddenDataTest {
    private static final List<String> USERS = List.of("", "ann", "bob", "root");
    private static final Set<String> WANTED = Set.of("wanted data", "wanted-child");

    private enum Way {
        IMPORT,
        UNDO,
        TAKE_BACK
    }

    @TempDir Path home;
    private TestServer server;
    private final Map<String, ZabraClient> clients = new HashMap<>();
    private String root;
    private int roots;
    private Moment good;
    private long script;

    @BeforeEach
    void start() throws Exception {
        server =
                TestServer.start(
                        home.resolve("data"),
                        "DigestAuthenticationProvider.superDigest=" + id("root").id());
        for (String user : USERS) {
            clients.put(user, connect(user));
        }
    }

    @AfterEach
    void stop() {
        clients.values().forEach(ZabraClient::close);
        server.close();
    }

    private static List<Credential> logins(String user) {
        return user.isEmpty() ? List.of() : List.of(new Credential("digest", user + ":secret"));
    }

    private ZabraClient connect(String user) throws InterruptedException {
        ZabraClient client = server.connect();
        for (Credential login : logins(user)) {
            login.addTo(client).await();
        }
        return client;
    }

    private static Id id(String user) {
        return switch (user) {
            case "all" -> Id.ANYONE;
            case "here" -> new Id("ip", "127.0.0.0/8");
            default -> new Id("digest", DigestAuthProvider.digest("SHA1", user + ":secret"));
        };
    }

    /** Reads a text such as {@code ann:cdrwa all:r}. */
    private static List<Acl> acl(String text) {
        List<Acl> acl = new ArrayList<>();
        for (String entry : text.split(" ", -1)) {
            String[] parts = entry.split(":", -1);
            acl.add(
                    new Acl(
                            parts[1].chars().map(c -> AclLetters.bit((char) c)).sum(),
                            id(parts[0])));
        }
        return acl;
    }

    /** What each user can read of the znode. */
    private Map<String, Set<String>> look() throws InterruptedException {
        Map<String, Set<String>> seen = new HashMap<>();
        for (String user : USERS) {
            seen.put(user, new HashSet<>());
            try {
                seen.get(user).add(new String(clients.get(user).get(root).await().data(), UTF_8));
                seen.get(user).addAll(clients.get(user).children(root).await().names());
            } catch (ClientException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.NOAUTH);
            }
        }
        return seen;
    }

    private void createWanted(String acl) throws InterruptedException {
        root = "/r" + roots++;
        ZabraClient owner = clients.get("root");
        owner.create(root, "wanted data".getBytes(UTF_8), CreateMode.PERSISTENT, acl(acl)).await();
        long zxid = owner.create(root + "/wanted-child", null).await().stat().czxid();
        good = new Moment(Moment.Kind.ZXID, zxid);
    }

    private void spoil(String acl, boolean data) throws InterruptedException {
        try (ZabraClient client = connect("root")) {
            script = client.sessionId();
            client.delete(root + "/wanted-child", -1).await();
            client.create(root + "/wrong-child", null).await();
            if (data) {
                client.set(root, "wrong data".getBytes(UTF_8), -1).await();
            }
            client.setAcl(root, acl(acl), -1).await();
        }
    }

    /** Returns false if the merge was interrupted after this many writes. */
    private boolean merge(Way way, String user, int writesMax) throws Exception {
        int[] writes = {0};
        Consumer<String> progress =
                line -> {
                    if (line.startsWith("Made") && ++writes[0] == writesMax) {
                        throw new CancellationException();
                    }
                };
        Scratch room = Scratch.in(home);
        try (Source files = Source.open(home.resolve("data").toString(), null, home);
                SortedChanges changes = new SortedChanges(root, room)) {
            PastTree<SortedTree> past =
                    files.sortedTreeAt(good, new Replay(false, _ -> {}, _ -> {}), room);
            ZabraClient client = clients.get(user);
            MergeRules rules = new MergeRules(way != Way.TAKE_BACK, true, false);
            Merge merge =
                    switch (way) {
                        case IMPORT ->
                                new Import(
                                        client, logins(user), export(past), null, rules, progress);
                        case UNDO -> new Undo(client, logins(user), past, root, rules, progress);
                        case TAKE_BACK -> {
                            Mistake mistake =
                                    new SessionSearch(script, root, good, Moment.END)
                                            .find(files, _ -> {}, _ -> {});
                            changes.load(files, mistake.selection().firstZxid(), _ -> {});
                            yield new TakeBack(
                                    client,
                                    logins(user),
                                    new TakeBack.Past(
                                            root, mistake, past.tree(), changes, files, false),
                                    rules,
                                    progress);
                        }
                    };
            merge.plan(new Plan(0));
            merge.apply(_ -> {});
            if (merge instanceof PastMerge undo) {
                assertThat(undo.leftovers().lines()).isEmpty();
            }
            return true;
        } catch (CancellationException e) {
            return false;
        }
    }

    private boolean hasAcl(String text) throws InterruptedException {
        return clients.get("root").getAcl(root).await().acl().equals(acl(text));
    }

    private Path export(PastTree<SortedTree> past) throws Exception {
        Path file = home.resolve("export");
        try (OutputStream out = Files.newOutputStream(file)) {
            Export.ofPast(past, root, _ -> {}).write(out);
        }
        return file;
    }

    @ParameterizedTest
    @CsvSource({
        "ann, all:cdrwa, ann:cdrwa, true",
        "ann, ann:cdrwa, all:cdrwa, true",
        "ann, ann:cdrwa bob:r, ann:r, true",
        "ann, all:cdrwa, ann:r bob:r, false",
        "ann, ann:cdrwa, all:cdrwa, false",
        "root, ann:cdrwa, bob:cdrwa, true",
        "root, ann:r, bob:r, false",
        "'', all:cdrwa, all:r, true",
        "'', all:cdrwa, here:r, true"
    })
    void noInterruptShowsTooMuch(String user, String present, String wanted, boolean data)
            throws Exception {
        for (Way way : Way.values()) {
            boolean finished = false;
            for (int writes = 1; !finished; writes++) {
                createWanted(wanted);
                Map<String, Set<String>> after = look();
                spoil(present, data);
                Map<String, Set<String>> before = look();
                finished = merge(way, user, writes);
                String when = way + " after write " + writes;
                look().forEach((reader, seen) -> {
                    Set<String> allowed = new HashSet<>(before.get(reader));
                    allowed.addAll(after.get(reader));
                    assertThat(allowed).as("%s for %s", when, reader).containsAll(seen);
                    if (!before.get(reader).isEmpty() && !after.get(reader).isEmpty()) {
                        assertThat(seen).as("%s for %s", when, reader).isNotEmpty();
                    }
                });
                // The last write may take the right to see the hashes of the ACL from the user.
                merge(
                        way,
                        hasAcl(wanted) && !wanted.contains("cdrwa") ? "root" : user,
                        Integer.MAX_VALUE);
                assertThat(look()).as(when).isEqualTo(after).containsEntry("root", WANTED);
                assertThat(hasAcl(wanted)).as(when).isTrue();
            }
        }
    }

    @Test
    void withoutALoginNoSecretIsWrittenOverAnOpenZnode() throws Exception {
        createWanted("ann:cdrwa");
        spoil("all:cdrwa", true);
        Map<String, Set<String>> before = look();
        for (Way way : Way.values()) {
            assertThatIOException()
                    .isThrownBy(() -> merge(way, "", Integer.MAX_VALUE))
                    .withMessageContainingAll(root, "without a login");
        }
        assertThat(look()).isEqualTo(before);
    }

    @Test
    void anOldSecretStaysAwayFromAnAclThatAnotherSessionHasOpened() throws Exception {
        createWanted("ann:cdrwa");
        spoil("all:cdrwa", true);
        clients.get("root").setAcl(root, acl("all:r ann:cdrwa"), -1).await();
        assertThatThrownBy(() -> merge(Way.TAKE_BACK, "root", Integer.MAX_VALUE))
                .as("the znode is a leftover")
                .hasMessageContaining("other data");
        assertThat(look().get("")).doesNotContain("wanted data");
    }

    @Test
    void aUserWhomTheNewAclShutsOutWritesTheSecret() throws Exception {
        createWanted("ann:cdrwa");
        Map<String, Set<String>> after = look();
        spoil("all:cdrwa", true);
        assertThat(merge(Way.IMPORT, "bob", 2)).isFalse();
        assertThat(look().get("")).isEmpty();
        merge(Way.IMPORT, "bob", Integer.MAX_VALUE);
        assertThat(look()).isEqualTo(after);
    }
}
