package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import zabra.client.ZabraClient;
import zabra.interop.server.Await;
import zabra.protocol.Zxid;
import zabra.server.events.RestoreLog;

/** Checks the table "A server was left out" of recovery.md. */
@Tag("soak")
final class PartialRestoreTest extends ThreeServers {
    private static final String JOINED = "was probably left out of a restore";
    private static final String STAYS_OUT = "were restored or have gone back without this server";
    private static final String ALONE = "the leader was left out or restored differently";

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(RestoreLog.class);
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    log.add(event.getFormattedMessage());
                }
            };

    private String first;
    private String second;

    @BeforeEach
    void write() throws Exception {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.WARN);
        start(1, 2, 3);
        try (ZabraClient client = client(1)) {
            first = Zxid.toString(client.create("/a", null).await().stat().czxid());
            second = Zxid.toString(client.create("/b", null).await().stat().czxid());
            client.create("/c", null).await();
        }
        assertServe(List.of("a", "b", "c"), 1, 2, 3);
        stopAll();
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    /** Returns what the last server has printed. */
    private String restore(String moment, int... sids) throws Exception {
        return onEach(plan(moment, sids[0]), sids);
    }

    private String plan(String moment, int sid) throws Exception {
        return printed(
                "--tree", shell.type(place(sid), "zabra restore zoo.cfg --plan --at " + moment));
    }

    private void assertServe(List<String> names, int... sids) throws InterruptedException {
        for (int sid : sids) {
            try (ZabraClient client = client(sid)) {
                client.sync("/").await();
                assertThat(client.children("/").await().names())
                        .filteredOn(name -> !name.equals("zookeeper"))
                        .containsExactlyInAnyOrderElementsOf(names);
            }
        }
    }

    private long logged(String text) {
        return log.stream().filter(line -> line.contains(text)).count();
    }

    private void assertStaysOut(int sid, String why) throws Exception {
        Await.until("a server says " + why, TIMEOUT, () -> logged(why) > 0);
        assertThat(shell.type(home, "zabra ask srvr -s " + address(sid) + " || true"))
                .contains("not currently serving");
    }

    /** The servers then know that the transactions after the moment were committed. */
    private void beginAnotherEpoch() throws Exception {
        start(1, 2, 3);
        create(1, "/d");
        assertServe(List.of("a", "b", "c", "d"), 1, 2, 3);
        stopAll();
    }

    @Test
    void serversThatWereLeftOutCopyTheRestoredTreeAndSaySo() throws Exception {
        restore(first, 1);
        start(1, 2);
        assertServe(List.of("a"), 1, 2);
        start(3);
        assertServe(List.of("a"), 3);

        Await.until("both say so", TIMEOUT, () -> logged(JOINED) == 2);
        shell.type(home, "ls 2/data/replaced-1-*.zip 3/data/replaced-1-*.zip");
    }

    @Test
    void anObserverThatWasLeftOutDoesTheSame() throws Exception {
        String observer = line(3).replace(";", ":observer;");
        for (int sid = 1; sid <= 3; sid++) {
            configure(sid, line(1) + line(2) + observer);
        }
        restore(first, 1, 2);
        shell.type(place(3), "rm data/version-2/zoo.cfg.dynamic.*");
        start(1, 2, 3);

        assertServe(List.of("a"), 1, 2, 3);
        Await.until("it says so", TIMEOUT, () -> logged(JOINED) == 1);
        assertThat(shell.type(home, "zabra ask srvr -s " + address(3))).contains("Mode: observer");
    }

    @Test
    void aServerThatStaysOutIsRestoredLaterByTheSameCommand() throws Exception {
        beginAnotherEpoch();
        String command = plan(first, 1);
        onEach(command, 1, 2);
        start(1, 2);
        create(1, "/new");
        start(3);
        assertStaysOut(3, STAYS_OUT);

        stop(3);
        assertThat(onEach(command, 3)).contains("server 1 still runs");
        start(3);

        assertServe(List.of("a", "new"), 1, 2, 3);
    }

    @Test
    void theOnlyRestoredServerStaysOutOfAnOldQuorumUntilItGoesBack() throws Exception {
        String back = printed("--back", restore(first, 1));
        start(2, 3);
        create(2, "/new");
        start(1);
        assertStaysOut(1, ALONE);

        stop(1);
        onEach(back, 1);
        start(1);

        assertServe(List.of("a", "b", "c", "new"), 1, 2, 3);
    }

    @Test
    void ofTwoPlansThatOfTheQuorumServes() throws Exception {
        restore(first, 1, 2);
        restore(second, 3);
        // The later plan wins this election.
        start(3, 1);
        assertStaysOut(1, ALONE);
        start(2);

        assertServe(List.of("a"), 1, 2);
        log.clear();
        assertStaysOut(3, ALONE);
    }

    @Test
    void goingBackKeepsTheLastWriteAndLeavesOutAServerThatHasNotGoneBack() throws Exception {
        start(1, 3);
        create(1, "/last");
        stopAll();
        String back = printed("--back", restore(first, 1, 2, 3));
        start(1, 2, 3);
        create(1, "/new");
        assertServe(List.of("a", "new"), 1, 2, 3);
        stopAll();

        onEach(back, 1, 2);
        start(3);
        start(2, 1);

        assertServe(List.of("a", "b", "c", "last"), 1, 2);
        assertStaysOut(3, STAYS_OUT);
        stop(3);
        onEach(back, 3);
        start(3);
        assertServe(List.of("a", "b", "c", "last"), 3);
    }
}
