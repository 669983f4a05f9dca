package zabra.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.NOAUTH;
import static zabra.protocol.ErrorCode.NONODE;
import static zabra.protocol.ErrorCode.OK;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import zabra.client.ScriptedDriver.Line;
import zabra.client.recipes.TreeCache;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/** A cache whose server sends no events, as a server does for znodes with a closed ACL. */
final class CacheRulesTest {
    private static final int ROUND_MILLIS = 11_000;

    private final ScriptedDriver driver = new ScriptedDriver(1);
    private final ZabraClient client = ClientSession.connect(ZabraClient.to("a"), driver);
    private final Map<String, Stored> tree = new TreeMap<>();
    private final Map<String, ErrorCode> refusals = new HashMap<>();
    private final List<String> heard = new ArrayList<>();
    private final List<OpCode> asked = new ArrayList<>();
    private Line line = driver.line().accept();

    private record Stored(String data, long zxid, long time) {}

    private final TreeCache.Listener listener =
            new TreeCache.Listener() {
                @Override
                public void onChange(String path, Znode before, Znode after) {
                    heard.add(path + (after == null ? " deleted" : "=" + text(after)));
                }

                @Override
                public void onUnreadable(String path) {
                    heard.add(path + " unreadable");
                }
            };

    private static String text(Znode znode) {
        return new String(znode.data(), UTF_8);
    }

    private void write(String path, String data, long zxid) {
        tree.put(path, new Stored(data, zxid, 0));
    }

    private TreeCache load(String... children) {
        write("/t", "", 1);
        List.of(children).forEach(name -> write("/t/" + name, "old", 2));
        TreeCache cache = TreeCache.start(client, "/t", listener);
        assertThat(run(100)).contains("/t=");
        asked.clear();
        return cache;
    }

    /** Plays the server for this time, and returns what the listener has heard meanwhile. */
    private List<String> run(long millis) {
        heard.clear();
        for (long passed = 0; passed < millis; passed += 100) {
            driver.advance(100);
            while (!line.requests.isEmpty()) {
                answer(OpCode.of(line.requests.element().type()));
            }
        }
        return heard;
    }

    private void answer(OpCode op) {
        asked.add(op);
        if (op != OpCode.EXISTS && op != OpCode.GET_DATA && op != OpCode.GET_CHILDREN2) {
            line.answer(op, OK);
            return;
        }
        String path = line.oldestPath();
        Stored found = tree.get(path);
        if (found == null || refusals.containsKey(path)) {
            line.answer(op, found == null ? NONODE : refusals.get(path));
            return;
        }
        List<String> children =
                tree.keySet().stream().filter(each -> Paths.parent(each).equals(path)).toList();
        long time = found.time();
        Stat stat = new Stat(1, found.zxid(), time, time, 0, 0, 0, 0, 0, children.size(), 1);
        line.answer(
                op,
                OK,
                out -> {
                    if (op == OpCode.GET_DATA) {
                        out.writeBuffer(found.data().getBytes(UTF_8));
                    } else if (op == OpCode.GET_CHILDREN2) {
                        out.writeInt(children.size());
                        children.forEach(child -> out.writeString(Paths.name(child)));
                    }
                    stat.write(out);
                });
    }

    private List<String> reconnect() {
        line.cut();
        line = driver.line().accept();
        return run(100);
    }

    @Test
    void anotherHistoryWithTheSameZxidIsAChange() {
        load("data", "same", "time");
        write("/t/data", "new", 2);
        tree.put("/t/time", new Stored("old", 2, 99));
        assertThat(reconnect()).containsExactly("/t/data=new", "/t/time=old");
    }

    @Test
    void changesWithoutAnEventAreFound() {
        load("changed", "deleted");
        write("/t/changed", "new", 3);
        tree.remove("/t/deleted");
        write("/t/created", "new", 4);
        assertThat(run(ROUND_MILLIS))
                .containsExactlyInAnyOrder(
                        "/t/changed=new", "/t/deleted deleted", "/t/created=new");
    }

    @Test
    void theEventOfASiblingDoesNotHideANewZnode() {
        load();
        write("/t/silent", "1", 3);
        write("/t/loud", "2", 4);
        line.fire(WatchEvent.Type.CREATED, "/t/loud");
        assertThat(run(ROUND_MILLIS)).containsExactly("/t/loud=2", "/t/silent=1");
    }

    @Test
    void anUnreadableZnodeIsReportedOnceAndKeepsItsValueUntilItsAclOpens() {
        TreeCache cache = load("a");
        refusals.put("/t/a", NOAUTH);
        write("/t/a", "new", 3);
        assertThat(reconnect()).containsExactly("/t/a unreadable");
        assertThat(run(ROUND_MILLIS)).isEmpty();
        assertThat(cache.get("/t/a").map(CacheRulesTest::text)).contains("old");
        refusals.clear();
        assertThat(run(ROUND_MILLIS)).containsExactly("/t/a=new");
        refusals.put("/t/a", NOAUTH);
        assertThat(run(ROUND_MILLIS)).containsExactly("/t/a unreadable");
        tree.remove("/t/a");
        assertThat(run(ROUND_MILLIS)).containsExactly("/t/a deleted");
    }

    @Test
    void aZnodeThatWasNeverReadableIsLeftOutUntilItsAclOpens() {
        refusals.put("/t/a", NOAUTH);
        TreeCache cache = load("a");
        assertThat(cache.snapshot()).containsOnlyKeys("/t");
        refusals.clear();
        assertThat(run(ROUND_MILLIS)).containsExactly("/t/a=old");
    }

    @Test
    void aRootThatClosesAfterTheFirstLoadDoesNotStopTheCache() {
        TreeCache cache = load();
        refusals.put("/t", NOAUTH);
        assertThat(reconnect()).containsExactly("/t unreadable");
        assertThat(cache.isCurrent()).isFalse();
        refusals.clear();
        assertThat(run(ROUND_MILLIS)).isEmpty();
        assertThat(cache.isCurrent()).isTrue();
    }

    @Test
    void aLimitThatRefusesAComparisonDoesNotStopTheCache() {
        TreeCache cache = load();
        refusals.put("/t", ErrorCode.SYSTEMERROR);
        run(ROUND_MILLIS);
        assertThat(asked).containsExactly(OpCode.EXISTS);
        assertThat(cache.isCurrent()).isTrue();
    }

    @Test
    void allCachesOfAClientCompareTenZnodesASecondAndTakeTurns() {
        load(IntStream.range(0, 500).mapToObj(Integer::toString).toArray(String[]::new));
        for (int i = 0; i < 200; i++) {
            TreeCache.startOne(client, "/u" + i, listener);
        }
        run(10_000);
        asked.clear();
        write("/u199", "last", 3);
        assertThat(run(30_000)).containsExactly("/u199=last");
        assertThat(asked).hasSizeBetween(200, 320);
        assertThat(asked).filteredOn(op -> op == OpCode.GET_DATA).hasSize(1);
    }
}
