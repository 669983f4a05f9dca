package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.WatchMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;

/** Top, who, session and limit, on three servers. */
@Tag("slow")
@Timeout(120)
final class LoadCommandsTest {
    @TempDir Path home;
    private InProcessEnsemble servers;
    private ZabraClient bob;
    private String session;

    @BeforeEach
    void startEnsembleWithABusyClient() throws Exception {
        servers =
                new InProcessEnsemble(
                        home,
                        _ ->
                                List.of(
                                        "reconfigEnabled=true",
                                        "load.administrators="
                                                + InProcessEnsemble.digest("admin")));
        servers.start(1, 2, 3);
        Files.writeString(home.resolve("admin.auth"), "digest:admin:secret\n");
        bob = servers.connect(2);
        bob.addAuth("digest", "bob:secret".getBytes(StandardCharsets.UTF_8)).await();
        bob.create("/batch", new byte[2048]).await();
        bob.create("/batch/lock", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        for (int i = 0; i < 200; i++) {
            bob.exists("/batch/jobs/" + i, _ -> {}).await();
        }
        session = "0x" + Long.toHexString(bob.sessionId());
    }

    @AfterEach
    void stop() {
        bob.close();
        servers.close();
    }

    private Run run(int code, String line) {
        Run run =
                Run.of(
                        Stream.of(line.split(" ", -1))
                                .map(word ->
                                        word.replace("zk1:2181", servers.address(1))
                                                .replace(
                                                        "admin.auth",
                                                        home.resolve("admin.auth").toString()))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    private Run admin(int code, String line) {
        return run(code, line + " -s zk1:2181 --auth-file admin.auth");
    }

    @Test
    void reportsCoverAllServersAndNameOneThatIsDown() throws Exception {
        try (ZabraClient watcher = servers.connect(3)) {
            watcher.addWatch("/batch", WatchMode.PERSISTENT_RECURSIVE, _ -> {}).await();
            assertThat(admin(0, "who /batch/jobs/7").out())
                    .contains("Watches: 2", "data watch", "recursive watch");
            assertThat(admin(0, "top --view subtrees").out())
                    .contains("2  2.0 KiB  /batch\n", "201  /batch\n", "200  /batch/jobs\n");
        }
        assertThat(admin(0, "top --recent --json").out())
                .contains(
                        "\"complete\":true",
                        "\"clients\":[{\"session\":\"" + session,
                        "leads epoch");
        assertThat(admin(0, "session show " + session + " --json").out())
                .contains("\"waitsFor\":[");
        assertThat(admin(0, "who /batch/lock").out())
                .containsPattern("owner +" + session + " +2 .*digest:bob");
        assertThat(admin(0, "top --recent --session " + session).out())
                .contains("exists /batch/jobs ", session, "digest:bob")
                .doesNotContain("digest:admin");
        assertThat(admin(0, "session list --filter bob").out())
                .containsPattern(session + " +2 ")
                .doesNotContain("admin");
        assertThat(run(0, "session list " + home.resolve("s1/zoo.cfg")).out()).contains(session);
        servers.stop(3);
        Run partial = admin(0, "top --json");
        assertThat(partial.out()).contains("\"complete\":false");
        assertThat(partial.err()).contains("server 3 is not included");
        admin(0, "session disconnect " + session);
        assertThat(admin(0, "session show " + session).out()).contains("/batch/lock");
    }

    /** Each word is one argument, also with a space in it. */
    private Run typed(String... words) {
        return Run.of(
                Stream.concat(Stream.of(words), Stream.of(servers.file(1).toString()))
                        .toArray(String[]::new));
    }

    @Test
    void limitsAndFiltersTakeTheSameSpellings() throws Exception {
        for (String identity :
                List.of("digest: bob", "ip:127.0.0.0/8", InProcessEnsemble.digest("bob"))) {
            Run set = typed("limit", "set", "few", "--watches", "1", "--identity", identity);
            assertThat(set.err()).as(identity).isEmpty();
            assertThatThrownBy(() -> bob.exists("/batch/more", _ -> {}).await())
                    .as(identity)
                    .isInstanceOf(ClientException.class);
            assertThat(typed("top", "--recent", "--identity", identity).out()).contains(session);
            assertThat(typed("session", "list", "--filter", identity).out()).contains(session);
            admin(0, "limit remove few");
        }
        assertThat(admin(0, "top --recent --path /batch/").out()).contains(session);
        assertThat(admin(0, "who /batch/lock/").out()).contains(session);
        assertThat(admin(0, "top --identity digest:*").err()).contains("no wildcard");
        assertThat(admin(0, "top --path /shop,/stock").err()).contains("not as a list");
        assertThat(admin(2, "limit set few --watches 1 --identity digest:ann:her-password").err())
                .contains("Write digest:ann")
                .doesNotContain("her-password");
        admin(0, "limit set few --watches 1 --path /shop,/stock");
        assertThat(admin(0, "limit list").err()).contains("not as a list");
    }

    @Test
    void aLimitHoldsOnEveryServerAfterARestart() throws Exception {
        admin(0, "limit set none --path /batch --ephemerals 0");
        stop();
        servers.start(1, 2, 3);
        for (int sid = 1; sid <= 3; sid++) {
            try (ZabraClient client = servers.connect(sid)) {
                assertThatThrownBy(() ->
                                client.create("/batch/e", null, CreateMode.EPHEMERAL, Acl.OPEN)
                                        .await())
                        .isInstanceOfSatisfying(
                                ClientException.class,
                                e -> assertThat(e.code()).isEqualTo(ErrorCode.SYSTEMERROR));
            }
        }
    }

    @Test
    void theLocalUserExpiresASessionOfAnotherServerAndChangesTheMembers() throws Exception {
        String members = run(0, "ensemble " + home.resolve("s1/zoo.cfg")).out();
        int follower = members.matches("(?s).*\n *1 [^\n]*leads.*") ? 3 : 1;
        String file = " " + home.resolve("s" + follower + "/zoo.cfg");
        Run top = run(0, "top --json" + file);
        assertThat(top.out()).contains("\"complete\":true", "\"address\":\"local\"");
        assertThat(top.err()).isEmpty();
        run(0, "session disconnect " + session + file);
        assertThat(run(0, "top --json --auth-file admin.auth" + file).out())
                .contains("\"complete\":true");

        assertThat(run(0, "who /batch/lock" + file).out()).contains(session);
        run(0, "session expire " + session + file);
        assertThat(run(0, "who /batch/lock" + file).out()).contains("does not exist");

        assertThat(run(1, "ensemble remove 2 -s zk1:2181").err()).contains("You may not");
        assertThat(run(0, "ensemble remove " + follower + file).err())
                .contains("does not belong to the ensemble any more");
        assertThat(run(0, "top --json" + file).out()).contains("\"address\":\"local\"");
    }

    @Test
    void strangersAndMistakesAreRefused() {
        for (String line :
                List.of(
                        "top",
                        "who /batch",
                        "session expire " + session,
                        "limit set l --path / --requests 1")) {
            assertThat(run(1, line + " -s zk1:2181 --auth digest:admin:wrong").err())
                    .contains("only an administrator");
        }
        assertThat(admin(0, "limit set typo --path /a/* --identity sals:bob --requests 5").err())
                .contains("no wildcard", "the scheme of sals:bob");
        admin(0, "limit remove typo");
        for (String line :
                List.of("session show", "session show 7", "session expire 0x7 --filter bob")) {
            admin(2, line);
        }
        assertThat(admin(2, "limit set l --requests 5").err()).contains("needs a path");
        assertThat(admin(2, "top --identity bob").err()).contains("such as sasl:bob");
        assertThat(admin(1, "limit remove l").err()).contains("no limit named l");
        assertThat(admin(1, "session expire 0x7").err()).contains("no server reports a session");
    }
}
