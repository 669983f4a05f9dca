package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Zxid;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;

/** How log, diff and undo show what a znode was before. */
final class ShownValuesTest extends UndoFixture {
    @Test
    void aHistoryHasTheOldAndTheNewValuesOfOneZnode() throws Exception {
        create(app, "", "/child");
        set(app, "", "a\nb");
        set(app, "", "a\nc");
        delete(app, "/child");
        app.setAcl(root, Acl.READABLE, -1).await();
        delete(app, "");
        assertThat(run(0, "log ~/zoo.cfg --history @").out())
                .doesNotContain("/child")
                .containsSubsequence(
                        "create ",
                        "as digest:ann",
                        "      a\n    - b\n    + c\n",
                        "- world:anyone:cdrwa\n    + world:anyone:r\n",
                        "delete ",
                        "- a\n    - c\n");
        assertThat(run(0, "log ~/zoo.cfg --history @ --kind delete --json").out())
                .hasLineCount(1)
                .contains("\"before\":{\"data\":\"a", "c\",\"acl\":[\"world:anyone:r\"]}");
        run(2, "log ~/zoo.cfg --history @ --summary");
    }

    @Test
    void diffAndUndoShowValuesOnlyIfAsked() throws Exception {
        String start = "x".repeat(100) + "\n";
        long good = app.create(root, (start + "pool=10").getBytes(UTF_8)).await().stat().czxid();
        ZabraClient script = server.connect();
        set(script, "", start + "pool=1");
        script.setAcl(root, Acl.READABLE, -1).await();
        String diff = "diff @ --from ~/zoo.cfg --since " + Zxid.toString(good);
        assertThat(run(0, diff).out())
                .isEqualTo("~ " + root + ": data 108 bytes -> 107 bytes, ACL\n");
        assertThat(run(0, diff + " --values").out())
                .contains("- pool=10\n", "+ pool=1\n", "+ world:anyone:r\n");
        String session = "--session " + Zxid.toString(script.sessionId());
        assertThat(undo(0, session + " --dry-run").out())
                .contains("with --values")
                .doesNotContain("pool");
        assertThat(undo(0, session + " --values").out())
                .containsOnlyOnce("+ pool=10\n")
                .contains("- pool=1\n", "+ world:anyone:cdrwa")
                .endsWith("Done.\n");
    }

    @Test
    void theStatusPrintsTheCommandThatComparesASavedCopy() throws Exception {
        create(app, "", "/gone", "/changed");
        app.create(root + "/lock", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        try (OutputStream out =
                Files.newOutputStream(home.resolve("data/replaced-1-zxid-1-znodes-4.zip"))) {
            BackupTool.write(new DataLocation(home.resolve("data"), null), out, _ -> {});
        }
        // A server that is slow to list its files answers without them.
        String diff =
                Stream.generate(() -> server.run("status ~/zoo.cfg").out())
                        .limit(200)
                        .filter(status -> status.contains("zabra diff"))
                        .findFirst()
                        .orElseThrow()
                        .replaceFirst("(?s).*zabra (diff [^\n]*).*", "$1")
                        .replace("zoo.cfg", "~/zoo.cfg");
        create(app, "/added");
        app.set("/zookeeper/quota", new byte[1], -1).await();
        delete(app, "/lock");
        assertThat(run(0, diff).err()).contains("The tree has all", "and /zookeeper");
        delete(app, "/gone");
        set(app, "/changed", "new");
        assertThat(run(0, diff).out().lines())
                .containsExactly(
                        "~ " + root + "/changed: data '/changed' -> 'new'", "- " + root + "/gone");
        assertThat(run(1, diff + ".missing").err()).contains(".zip.missing");
        run(2, diff + " --since 1h");
        run(2, "diff / --from ~/zoo.cfg");
    }
}
