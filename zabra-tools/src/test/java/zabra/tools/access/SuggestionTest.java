package zabra.tools.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import zabra.admin.reports.AccessReports;
import zabra.admin.review.KnownClients;
import zabra.admin.review.RuleReview;
import zabra.peer.access.Need;
import zabra.peer.access.Refusals;
import zabra.peer.access.RuleText;
import zabra.peer.access.Rules;
import zabra.peer.access.UseRecord.Client;
import zabra.peer.access.UseRecord.Use;
import zabra.protocol.Id;
import zabra.protocol.Paths;

class SuggestionTest {
    /** Each use is a need and a path. A path that ends with a slash stands for its descendants. */
    private static Client client(String address, List<String> logins, String... uses) {
        List<Use> all = new ArrayList<>();
        for (String use : uses) {
            String[] words = use.split(" ", 2);
            List<String> need = List.of(words[0]);
            all.add(
                    words[1].matches(".+/")
                            ? new Use(words[1].replaceFirst("/$", ""), List.of(), need, 5)
                            : new Use(words[1], need, List.of(), 5));
        }
        return new Client(address, logins, all);
    }

    private static Client client(String address, String... uses) {
        return client(address, List.of(), uses);
    }

    private static Suggestion suggest(String znodes, Client... clients) {
        return suggest(znodes, new KnownClients(List.of(clients), List.of(), List.of()));
    }

    private static Suggestion suggest(String znodes, KnownClients clients) {
        try {
            return new Suggestion(clients, FakeTree.of(znodes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String warnings(Suggestion suggestion) {
        return String.join("\n", suggestion.warnings());
    }

    private static boolean allows(Suggestion suggestion, String address, Need need, String path) {
        Rules rules = RuleText.parse(suggestion.text());
        return rules.allows(rules.blocksOf(List.of(new Id("ip", address))), path, need);
    }

    private static List<String> rules(Client... clients) {
        return rules(suggest("/apps/mail/queue /apps/pay /solr/live", clients));
    }

    private static List<String> rules(Suggestion suggestion) {
        return suggestion
                .text()
                .lines()
                .map(line -> line.replaceFirst(" *#.*", ""))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    @Test
    void eachApplicationGetsOneBlockAndNobodyGetsASharedParent() {
        assertThat(
                        rules(
                                client(
                                        "10.0.0.1",
                                        "create-ephemeral /solr/live/",
                                        "read /solr/state",
                                        "read /zookeeper/config"),
                                client("10.0.0.2", "create-ephemeral /solr/live/", "exists /"),
                                client(
                                        "10.0.1.1",
                                        List.of("x509:CN=host", "sasl:pay"),
                                        "create-empty /apps",
                                        "write /apps/pay/x",
                                        "read /apps/mail/url"),
                                client(
                                        "10.0.2.1",
                                        "exists /apps",
                                        "delete /apps/mail/queue/1",
                                        "write /apps/mail/url"),
                                client("10.0.3.1", "read /", "read /apps"),
                                client("10.0.4.1", List.of("administrator"), "write /solr/state")))
                .containsExactly(
                        "protect /",
                        "[mail]",
                        "client ip:10.0.2.1",
                        "subtree /apps/mail all",
                        "[pay]",
                        "client sasl:pay",
                        "subtree /apps/pay all",
                        "subtree /apps/mail/url read",
                        "[solr]",
                        "client ip:10.0.0.1",
                        "client ip:10.0.0.2",
                        "subtree /solr all",
                        "[visitors]",
                        "client ip:10.0.3.1",
                        "znode / read",
                        "znode /apps read");
    }

    @Test
    void anApplicationDoesNotGetTheParentOfQuietNeighbours() {
        assertThat(
                        rules(
                                client(
                                        "10.0.0.1",
                                        "exists /apps",
                                        "write /apps/a/x",
                                        "read /apps/a/y",
                                        "read /apps/a/z")))
                .endsWith("subtree /apps/a all");
    }

    @Test
    void manyAddressesBecomeANetworkUnlessAnotherApplicationIsInIt() {
        List<Client> clients = new ArrayList<>(List.of(client("10.0.1.99", "write /b")));
        for (int i = 0; i < 5; i++) {
            clients.add(client("10.0.0." + i, "write /a"));
            clients.add(client("10.0.1." + i, "write /a"));
        }
        assertThat(rules(clients.toArray(Client[]::new)))
                .contains("client ip:10.0.0.0/24", "client ip:10.0.1.4")
                .doesNotContain("client ip:10.0.1.0/24");
    }

    @Test
    void whatAClientCallsItselfAddsNoRule() {
        String line = "\nclient world:anyone\n";
        Rules rules =
                RuleText.parse(
                        suggest(
                                        "",
                                        client(
                                                "10.0.0.1",
                                                List.of("digest:" + line),
                                                "write /a #b\""),
                                        client("10.0.0.2", List.of("sasl:" + line), "write /c"))
                                .text());
        assertThat(rules.blocksOf(List.of(new Id("digest", line + ":hash")))).isEmpty();
        assertThat(rules.allows(rules.blocksOf(List.of(new Id("sasl", line))), "/c", Need.WRITE))
                .isTrue();
    }

    @Test
    void aDigestLoginWarnsThatItsBlockIsOpenToTheWholeAddress() {
        Client solr = client("10.0.0.1", List.of("digest:solr"), "write /solr");
        assertThat(warnings(suggest("", solr)))
                .contains("EVERY program at that address", "#clients-with-a-digest-login");
    }

    @Test
    void theRulesAllowEveryRecordedUse() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Client> clients = new ArrayList<>();
            for (int i = random.nextInt(5); i >= 0; i--) {
                List<Use> uses = new ArrayList<>();
                random.ints(1 + random.nextInt(15)).forEach(_ -> uses.add(randomUse(random)));
                clients.add(new Client("10.0.0." + random.nextInt(4), List.of(), uses));
            }
            String znodes =
                    random.ints(6)
                            .mapToObj(_ ->
                                    randomUse(random).path() + (random.nextBoolean() ? "*" : ""))
                            .collect(Collectors.joining(" "));
            Suggestion suggestion = suggest(znodes + " /quiet/a/b", clients.toArray(Client[]::new));
            assertThat(warnings(suggestion))
                    .as("seed %d", seed)
                    .doesNotContain("loses access")
                    .containsAnyOf("No client can use /quiet", "a subtree line for /,");
            Rules rules = RuleText.parse(suggestion.text());
            for (Client client : clients) {
                int[] blocks = rules.blocksOf(List.of(new Id("ip", client.address())));
                for (Use use : client.uses()) {
                    String path =
                            use.here().isEmpty() ? Paths.child(use.path(), "any") : use.path();
                    Need need = Need.in(Need.of(use.here()) | Need.of(use.below())).getFirst();
                    assertThat(rules.allows(blocks, path, need))
                            .as("seed %d: %s", seed, use)
                            .isTrue();
                }
            }
        }
    }

    private static Use randomUse(Random random) {
        String path = Paths.ROOT;
        for (int depth = random.nextInt(4); depth > 0; depth--) {
            path =
                    Paths.child(
                            path,
                            List.of("a", "b", "c", "d", "zookeeper", "config")
                                    .get(random.nextInt(6)));
        }
        Need need = Need.in(-1).get(random.nextInt(Need.values().length));
        return need.reachesBelow() || random.nextInt(6) == 0
                ? new Use(path, List.of(), List.of(need.word()), 1)
                : new Use(path, List.of(need.word()), List.of(), 1);
    }

    @Test
    void aSubtreeIsUnusedOnlyIfNoUseCanHaveBeenInIt() throws IOException {
        FakeTree children = FakeTree.of("/app/live /app/stale/x /old/x /cache/x /zookeeper");
        List<Client> clients =
                List.of(client("10.0.0.1", "read /app", "write /app/live", "read-subtree /cache/"));
        assertThat(UnusedSubtrees.find(clients, children, 1).unused())
                .containsExactly(
                        new UnusedSubtrees.Row("/app/stale", 2, 0, true),
                        new UnusedSubtrees.Row("/old", 2, 0, false));
        assertThat(UnusedSubtrees.find(clients, children, 6).unused())
                .extracting(row -> row.path() + " " + row.lastUse())
                .containsExactly("/app 5", "/cache 5", "/old 0");
    }

    @Test
    void aLockGivesNoAccessToAQuietTeam() {
        Suggestion suggestion =
                suggest(
                        "/teams/cron/lock /teams/payroll/salaries",
                        client("10.0.0.1", "create /teams", "create-sequential /teams/cron/lock/"));
        assertThat(rules(suggestion)).endsWith("subtree /teams/cron all", "znode /teams create");
        assertThat(warnings(suggestion))
                .contains(
                        "No client can use /teams/payroll (2 znodes)",
                        "FAILS if it needs /teams/payroll or a new znode");
        assertThat(suggestion.text())
                .contains("\n# subtree /teams all", "\n# subtree /teams/cron read create ");
    }

    @Test
    void aRecursiveWatchGivesNoRightToChangeANeighbour() {
        assertThat(
                        rules(
                                suggest(
                                        "/teams/cron /teams/payroll/x",
                                        client(
                                                "10.0.0.1",
                                                "read-subtree /teams/",
                                                "write /teams/cron"))))
                .endsWith("subtree /teams/cron all", "subtree /teams read");
    }

    @Test
    void twoUsedChildrenGiveNoAccessToAQuietTeam() {
        Client proxy =
                client("10.0.0.1", "create-ephemeral /teams/a/", "create-ephemeral /teams/b/");
        assertThat(warnings(suggest("/teams/a /teams/b /teams/payroll", proxy)))
                .contains("No client can use /teams/payroll");
    }

    @Test
    void aStandbyJoinsTheBlockAndOtherWatchersAreNamed() {
        Suggestion suggestion =
                suggest(
                        "/ha/lock* /ha/state",
                        client("10.0.0.1", "create-ephemeral /ha/"),
                        client("10.0.0.2", "watch /ha/lock"),
                        client("10.0.0.3", "watch /ha", "watch /ha/lock"),
                        client("10.0.0.4", "watch /ha/lock", "write /shop"));
        assertThat(rules(suggestion))
                .containsSequence(
                        "[ha]", "client ip:10.0.0.1", "client ip:10.0.0.2", "subtree /ha all");
        assertThat(warnings(suggestion))
                .containsPattern("standby.*10.0.0.2.*can take over")
                .containsPattern("standby.*10.0.0.3, ip:10.0.0.4.*CANNOT take over")
                .contains("its own: /ha/state");
    }

    @Test
    void aWaitingMemberGetsWhatTheLeaderUses() {
        assertThat(
                        rules(
                                client(
                                        "10.0.0.1",
                                        "create-ephemeral /app/election/",
                                        "write /app/state",
                                        "read /flags"),
                                client("10.0.0.2", "create-ephemeral /app/election/")))
                .containsExactly(
                        "protect /",
                        "[app]",
                        "client ip:10.0.0.1",
                        "client ip:10.0.0.2",
                        "subtree /app all",
                        "subtree /flags read");
    }

    @Test
    void aCommonRegistryOrToolDoesNotJoinApplications() {
        for (String top : List.of("", "/teams", "/org/teams")) {
            Suggestion suggestion =
                    suggest(
                            "",
                            client(
                                    "10.0.0.1",
                                    "create-ephemeral " + top + "/live/",
                                    "write " + top + "/pay/x"),
                            client(
                                    "10.0.0.2",
                                    "create-ephemeral " + top + "/live/",
                                    "write " + top + "/mail/x"),
                            client(
                                    "10.0.0.3",
                                    "write " + top + "/pay/x",
                                    "write " + top + "/mail/x"));
            assertThat(allows(suggestion, "10.0.0.1", Need.WRITE, top + "/pay/new")).isTrue();
            assertThat(allows(suggestion, "10.0.0.1", Need.READ, top + "/mail/x")).isFalse();
            assertThat(allows(suggestion, "10.0.0.2", Need.READ, top + "/pay/x")).isFalse();
        }
    }

    @Test
    void anUnusedZnodeIsGivenOnlyIfItWasCreatedAmidTheOwnOnes() {
        Client wide =
                client(
                        "10.0.0.1",
                        "create-ephemeral /a/",
                        "write /b",
                        "watch /d",
                        "watch /e",
                        "watch /f");
        assertThat(allows(suggest("/f /a /c /b /d /e", wide), "10.0.0.1", Need.WRITE, "/c"))
                .isTrue();
        for (String order :
                List.of("/c /f /a /b /d /e", "/a /b /c /d /e /f", "/f /a /c/x/y /b /d /e")) {
            assertThat(warnings(suggest(order, wide)))
                    .as(order)
                    .contains("FAILS if it needs /c ", "No client can use /c ");
        }
    }

    @Test
    void theFirstWarningNamesAProxyPodsOrASharedSubject() {
        assertThat(warnings(suggest("", client("10.0.0.1", "write /a", "write /b"))))
                .startsWith("Several applications may share ip:10.0.0.1, as behind a proxy");
        Client[] pods =
                IntStream.range(0, 600)
                        .mapToObj(i ->
                                client(
                                        "10.1." + i / 250 + "." + i % 250,
                                        "create-ephemeral /app" + i % 2 + "/"))
                        .toArray(Client[]::new);
        assertThat(warnings(suggest("", pods)))
                .startsWith("Addresses may not tell [app0], [app1] apart");
        List<String> subject = List.of("x509:O=SPIRE,C=US");
        assertThat(
                        suggest(
                                        "",
                                        client("10.0.0.1", subject, "write /a"),
                                        client("10.0.0.2", subject, "write /b"))
                                .warnings()
                                .getFirst())
                .contains("share the subject x509:O=SPIRE,C=US", "tls.identityPattern");
    }

    @Test
    void aRefusedClientIsOnlyAComment() {
        Client refused =
                KnownClients.client(
                        new Refusals.Row(
                                "ip:10.0.0.2 x509:CN=a b digest:x sasl:boss",
                                "read",
                                "/shop/settings",
                                "",
                                1,
                                5));
        KnownClients clients =
                new KnownClients(
                        List.of(
                                client("10.0.0.1", "write /a"),
                                new Client(
                                        "10.0.0.3",
                                        List.of(),
                                        List.of(
                                                new Use(
                                                        "/",
                                                        List.of(),
                                                        List.of("read-subtree"),
                                                        5)))),
                        List.of(),
                        List.of(refused));
        Suggestion suggestion =
                suggest(
                        "/shop/settings",
                        clients.under(RuleText.parse("[a]\nclient ip:10.0.0.1\nsubtree /a all")));
        assertThat(rules(suggestion))
                .containsExactly("protect /", "[a]", "client ip:10.0.0.1", "subtree /a all");
        assertThat(suggestion.text())
                .contains("# client \"x509:CN=a b\"\n# subtree /shop read", "# client ip:10.0.0.3");
    }

    @Test
    void aReviewNamesWhoLosesAccessAndWhatNobodyCanUse() throws IOException {
        Rules rules =
                RuleText.parse(
                        "protect /t\n[a]\nclient digest:a:"
                                + "A".repeat(27)
                                + "=\nsubtree /t/a read");
        KnownClients clients =
                new KnownClients(
                        List.of(
                                client(
                                        "10.0.0.1",
                                        List.of("digest:a"),
                                        "read /t/a/x",
                                        "write /t/a/y",
                                        "write /open")),
                        List.of(client("10.0.0.2"), client("10.0.0.3", List.of("administrator"))),
                        List.of());
        assertThat(RuleReview.of(rules, clients, FakeTree.of("/t/a/x /t/b /open")))
                .containsExactly(
                        "ip:10.0.0.1 digest:a loses access that it has used: write /t/a/y.",
                        "ip:10.0.0.2 is connected, but no block names it. It cannot use /t.",
                        "No client can use /t/b (1 znode).");
    }

    @Test
    void manyClosedChildrenShareOneWarning() throws IOException {
        Rules rules = RuleText.parse("protect /t\n[a]\nclient ip:10.0.0.1\nsubtree /t/a read");
        KnownClients nobody = new KnownClients(List.of(), List.of(), List.of());
        String znodes = "abcdefghijkl".replaceAll("[a-z]", "/t/$0 ") + "/t/m/x";
        assertThat(RuleReview.of(rules, nobody, FakeTree.of(znodes)))
                .hasSize(2)
                .contains("No client can use /t/m (2 znodes).")
                .anyMatch(line -> line.startsWith("No client can use 11 children of /t: /t/b, "));
    }

    @Test
    void clientsOfARegistryMayRestartAndAreOfferedItsTop() throws IOException {
        FakeTree tree =
                FakeTree.of("/rpc/config /rpc/mapping/a /rpc/a/providers/p* /rpc/a/consumers/c*");
        tree.znodes.put("/rpc/a/providers", new AccessReports.Details("0x5", 0, 0, false));
        List<Client> clients =
                List.of(
                        client(
                                "10.0.0.1",
                                "create-ephemeral /rpc/a/providers/",
                                "watch /rpc/config"),
                        client(
                                "10.0.0.2",
                                "create-ephemeral /rpc/a/consumers/",
                                "watch /rpc/a/providers",
                                "watch /rpc/config"));
        Suggestion suggestion =
                new Suggestion(new KnownClients(clients, List.of(), List.of()), tree);
        assertThat(allows(suggestion, "10.0.0.2", Need.CREATE_EMPTY, "/rpc/a/providers")).isTrue();
        assertThat(allows(suggestion, "10.0.0.2", Need.CREATE_EPHEMERAL, "/rpc/a/providers/q"))
                .isFalse();
        assertThat(warnings(suggestion))
                .containsPattern("part of /rpc, .*/rpc/mapping or a new znode");
        assertThat(suggestion.text()).contains("# subtree /rpc all");
    }
}
