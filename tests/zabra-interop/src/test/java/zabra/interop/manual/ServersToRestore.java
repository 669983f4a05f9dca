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
import org.slf4j.LoggerFactory;
import zabra.client.ZabraClient;
import zabra.interop.server.Await;
import zabra.protocol.Zxid;
import zabra.server.data.ServerStorage;
import zabra.server.run.Loggers;
import zabra.server.telemetry.events.RestoreLog;

/** Three stopped servers with the znodes a, b and c, and what they log about restores. */
abstract class ServersToRestore extends ThreeServers {
    static final String JOINED = "was probably left out of a restore";
    static final String STAYS_OUT = "were restored or have gone back without this server";
    static final String ALONE = "the leader was left out or restored differently";

    final List<String> log = new CopyOnWriteArrayList<>();
    private final List<Logger> loggers =
            List.of(
                    (Logger) Loggers.of(RestoreLog.class),
                    (Logger) LoggerFactory.getLogger(ServerStorage.class));
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    log.add(event.getFormattedMessage());
                }
            };

    String first;
    String second;

    @BeforeEach
    void write() throws Exception {
        appender.start();
        for (Logger logger : loggers) {
            logger.addAppender(appender);
            logger.setLevel(Level.WARN);
        }
        startAndAwaitAll();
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
        for (Logger logger : loggers) {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }
    }

    /** Returns what the last server has printed. */
    String restore(String moment, int... sids) throws Exception {
        return onEach(plan(moment, sids[0]), sids);
    }

    String plan(String moment, int sid) throws Exception {
        return printed(
                "--tree", shell.type(place(sid), "zabra restore zoo.cfg --plan --at " + moment));
    }

    void assertServe(List<String> names, int... sids) throws InterruptedException {
        for (int sid : sids) {
            try (ZabraClient client = client(sid)) {
                client.sync("/").await();
                assertThat(client.children("/").await().names())
                        .filteredOn(name -> !name.equals("zookeeper"))
                        .containsExactlyInAnyOrderElementsOf(names);
            }
        }
    }

    long logged(String text) {
        return log.stream().filter(line -> line.contains(text)).count();
    }

    void assertStaysOut(int sid, String why) throws Exception {
        Await.until("a server says " + why, TIMEOUT, () -> logged(why) > 0);
        assertThat(shell.type(home, "zabra ask srvr -s " + address(sid) + " || true"))
                .contains("not currently serving");
    }
}
