package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.cli.UndoServer.Value;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Zxid;

/**
 * Runs the commands that an undo offers, and the options that the console prints. The browser tests
 * run the console's own lines.
 */
@Tag("slow")
final class PrintedUndoTest extends UndoFixture {
    private static final List<Acl> ONLY_ANN = List.of(new Acl(Acl.ALL, new Id("auth", "")));

    /** The zxid of the last create or delete of a child. */
    private String lastChildChange(String path) throws InterruptedException {
        return Zxid.toString(app.exists(path).await().orElseThrow().pzxid());
    }

    /** Sets data, and returns the options that name the moment before. */
    private String spoil(String name) throws InterruptedException {
        set(app, name, "bad");
        long zxid = app.exists(root + name).await().orElseThrow().mzxid();
        return "--overwrite --at before:" + Zxid.toString(zxid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " it's $HOME; `a` *! ", "می\u200cخواهم", "\u202ea\u00a0b\\u200c"})
    void eachOfferDoesWhatItsLabelSays(String name) throws Exception {
        root += name;
        create(app, "", "/a", "/b", "/c", "/queue");
        String job = next("/queue");
        Map<String, Value> withJob = server.tree(root);
        ZabraClient consumer = server.connect();
        delete(consumer, job);
        Map<String, Value> before = server.tree(root);
        delete(server.connect(), "/a");
        delete(server.connect(), "/b", "/c", "/queue", "");

        String choices = Run.of("undo", root, home + "/zoo.cfg", "--yes").err();
        server.runOffered(choices, "1. Take back 1 delete by 1 session");
        assertThat(names()).containsExactly("", "/a");
        String offers = server.runOffered(choices, "1. Take back").out();
        server.runOffered(offers, "To take back 4 more");
        assertThat(server.tree(root)).isEqualTo(before);
        String session = Zxid.toString(consumer.sessionId());
        server.runOffered(offers.replace(",SESSION", "," + session), "If a listed session");
        assertThat(server.tree(root)).isEqualTo(withJob);

        delete(app, job, "/a");
        server.runOffered(choices, "To bring back all");
        assertThat(server.tree(root)).isEqualTo(before);
    }

    @Test
    void theZxidOfTheRootsDeleteNamesTheWholeDeleteAndNoEarlierOne() throws Exception {
        create(app, "", "/of-the-first-subtree");
        deleteAll();
        create(app, "", "/a", "/a/x", "/b");
        Map<String, Value> before = server.tree(root);
        loop(List.of("/a/x", "/a", "/b", ""));
        String zxid = lastChildChange("/");
        create(app, "", "/new");

        undo(0, "--until " + zxid);
        before.put(root + "/new", server.value(root + "/new"));
        assertThat(server.tree(root)).isEqualTo(before);
    }

    @Test
    void theZxidOfItsDeleteBringsBackAFinishedJobAlone() throws Exception {
        create(app, "");
        List<String> jobs = List.of(next(""), next(""), next(""));
        delete(app, jobs.get(0), jobs.get(1));
        String zxid = lastChildChange(root);
        delete(app, jobs.get(2));

        run(0, "undo @" + jobs.get(1) + " ~/zoo.cfg --yes --until " + zxid);
        assertThat(names()).containsExactly("", jobs.get(1));
    }

    @Test
    void onlyTheDataOrTheAclOfOneZnodeComesBack() throws Exception {
        create(app, "", "/db", "/job");
        set(app, "", "good");
        String moment = spoil("");
        set(app, "/db", "newer");
        delete(app, "/job");
        app.setAcl(root, ONLY_ANN, -1).await();
        Map<String, Value> expected = server.tree(root);

        undo(0, moment + " --only data");
        expected.put(root, new Value("good", expected.get(root).acl(), false));
        assertThat(server.tree(root)).isEqualTo(expected);

        set(app, "", "newer");
        undo(0, moment + " --only acl");
        expected.put(root, new Value("newer", Acl.OPEN, false));
        assertThat(server.tree(root)).isEqualTo(expected);

        deleteAll();
        undo(0, moment + " --only data");
        assertThat(server.tree(root)).isEqualTo(Map.of(root, new Value("good", Acl.OPEN, false)));
    }

    private ZabraClient register(String... names) throws InterruptedException {
        ZabraClient client = server.connect();
        for (String name : names) {
            client.create(root + name, null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        }
        return client;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesTheClientsThatMustRegisterAgain(boolean withMoment) throws Exception {
        root += withMoment;
        create(app, "", "/config");
        ZabraClient early = register("/early-1", "/early-2");
        ZabraClient ended = register("/ended");
        ZabraClient returned = register("/returned");
        ZabraClient released = register("/released");
        String options = withMoment ? "--at " + lastChildChange(root) : "";
        delete(released, "/released");
        ZabraClient late = register("/late");
        deleteAll();
        ended.close();
        create(returned, "");
        returned.create(root + "/returned", null, CreateMode.EPHEMERAL, Acl.OPEN).await();

        String line = "  session 0x%x from 127.0.0.1:\\d+ as digest:ann: " + root + "%s";
        assertThat(undo(0, options).out().lines().dropWhile(each -> !each.contains("register")))
                .satisfiesExactly(
                        title -> assertThat(title).contains("Restart them"),
                        one ->
                                assertThat(one)
                                        .matches(
                                                line.formatted(
                                                        early.sessionId(), "/early-1 and 1 more")),
                        two -> assertThat(two).matches(line.formatted(late.sessionId(), "/late")),
                        end -> assertThat(end).startsWith("Done."));
        early.close();
        assertThat(undo(0, (options + " --json").strip()).out())
                .contains(
                        "\"lostEphemerals\":[{\"session\":\"0x%x\",\"count\":1,"
                                .formatted(late.sessionId()));
    }

    @Test
    void oldDataDoesNotComeBackUnderAWiderAcl() throws Exception {
        app.create(root, new byte[] {'s'}, CreateMode.PERSISTENT, ONLY_ANN).await();
        Value secret = server.value(root);
        String moment = spoil("");
        app.setAcl(root, Acl.OPEN, -1).await();

        String refusal = undo(1, moment + " --only data").err();
        assertThat(data("")).isEqualTo("bad");
        undo(0, moment + refusal.replaceFirst("(?s).*( --only \\S+).*", "$1"));
        assertThat(server.value(root)).isEqualTo(secret);
    }

    @Test
    void theConsolesCommandFindsASeparateLogDirectory(@TempDir Path other) throws Exception {
        int port = OwnPorts.next();
        try (UndoServer own =
                new UndoServer(
                        other, "dataLogDir=" + other.resolve("log"), "console.port=" + port)) {
            ZabraClient client = own.connect();
            create(client, "", "/a");
            Map<String, Value> before = own.tree(root);
            delete(client, "/a", "");
            String answer = new ConsoleCaller(port).call("history", "{'path':'" + root + "'}");
            own.paste(answer.replaceFirst(".*?'command':'([^']*).*", "$1"));
            assertThat(own.tree(root)).isEqualTo(before);
        }
    }

    /** The numbers of the files with this prefix, the oldest first. */
    private static List<Long> zxids(Path files, String prefix) throws IOException {
        try (Stream<Path> all = Files.list(files)) {
            return all.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(prefix + "\\.\\p{XDigit}+"))
                    .map(name -> Long.parseLong(name.substring(prefix.length() + 1), 16))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void theAdviceForFilesWithAGapPutsTheSubtreeBack(@TempDir Path other) throws Exception {
        try (UndoServer own = new UndoServer(other, "snapCount=10")) {
            ZabraClient client = own.connect();
            create(client, "", "/a");
            Map<String, Value> before = own.tree(root);
            delete(client, "/a", "");
            Path files = other.resolve("data/version-2");
            int gap = zxids(files, "log").size() + 1;
            while (zxids(files, "log").size() < gap + 3) {
                client.set("/", null, -1).await();
            }
            Files.delete(files.resolve("log." + Long.toHexString(zxids(files, "log").get(gap))));

            String command = "undo " + root + " ~/zoo.cfg --yes";
            String refusal = own.run(1, command).err();
            own.run(0, command + refusal.replaceFirst("(?s).*( --at \\S+).*", "$1"));
            assertThat(own.tree(root)).isEqualTo(before);
        }
    }

    @Test
    void theAdviceForFilesThatBeginLateTakesBackTheirPart(@TempDir Path other) throws Exception {
        try (UndoServer own = new UndoServer(other, "snapCount=10")) {
            ZabraClient client = own.connect();
            create(client, "", "/early", "/late");
            ZabraClient script = own.connect();
            delete(script, "/early");
            long early = script.exists(root).await().orElseThrow().pzxid();
            Path files = other.resolve("data/version-2");
            while (zxids(files, "snapshot").stream().noneMatch(zxid -> zxid > early)) {
                client.set("/", null, -1).await();
            }
            for (long zxid : zxids(files, "snapshot")) {
                if (zxid <= early) {
                    Files.delete(files.resolve("snapshot." + Long.toHexString(zxid)));
                }
            }
            delete(script, "/late");

            String command =
                    "undo %s ~/zoo.cfg --yes --session 0x%x".formatted(root, script.sessionId());
            String refusal = own.run(1, command).err();
            own.run(0, command + refusal.replaceFirst("(?s).*( --since \\S+).*", "$1"));
            assertThat(own.tree(root)).containsOnlyKeys(root, root + "/late");
        }
    }
}
