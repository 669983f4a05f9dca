package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Zxid;

/** A terminal gets an invisible character of a name as text, and a pipe gets the true name. */
final class TerminalPathsTest extends UndoFixture {
    private static final String NAME = "a\u202eb\u200b";
    private static final String SHOWN = "a\\u202eb\\u200b";

    private void assertShown(String line) {
        String[] words = server.words(line.replace("@", root));
        Run terminal = Run.of(true, words);
        assertThat(terminal.out() + terminal.err()).as(line).contains(SHOWN).doesNotContain(NAME);
    }

    /** As in ZooKeeper, a script finds the name of a sequential znode on standard error. */
    @Test
    void aPipeGetsTheTrueNameFromTheShellsStandardError() throws Exception {
        app.create(root, null).await();
        String path = root + "/" + NAME;
        assertThat(run(0, "shell LIVE create " + path).err()).contains("Created " + path);
        assertThat(run(1, "shell LIVE create " + path).err()).contains(path);
        assertShown("shell LIVE create -s @/" + NAME);
        assertShown("shell LIVE create @/" + NAME);
    }

    @Test
    void onlyATerminalGetsEscapes() throws Exception {
        String start = Zxid.toString(app.create(root, null).await().stat().czxid());
        create(app, "/" + NAME);
        for (String line :
                List.of(
                        "ls @ LIVE",
                        "ls @ LIVE --json",
                        "shell LIVE ls @",
                        "shell LIVE ls -R @",
                        "diff @ --from ~/zoo.cfg --since " + start,
                        "log ~/data/version-2/log.1")) {
            assertShown(line);
            assertThat(run(0, line).out()).as(line).contains(NAME);
        }
        assertShown("export @ LIVE");
        assertShown("who @/" + NAME + " ~/zoo.cfg");
        assertShown("create @/" + NAME + " LIVE");
        deleteAll();
        assertShown("undo @ ~/zoo.cfg --dry-run");
    }
}
