package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/** ZooKeeper's own client changes the members of an ensemble under load. */
final class MemberChangeTest {
    private static final int SESSION_MILLIS = 30_000;

    @TempDir Path directory;

    private static ZooKeeperAdmin connect(Ensemble ensemble) throws Exception {
        ZooKeeperAdmin admin =
                new ZooKeeperAdmin(ensemble.connectString(), SESSION_MILLIS, _ -> {});
        admin.addAuthInfo("digest", ServerOptions.SUPER_AUTH.getBytes(StandardCharsets.UTF_8));
        // It may try the servers first that do not run yet, and a request would fail with that.
        Await.until("connected", Ensemble.PATIENCE, () -> admin.getState().isConnected());
        return admin;
    }

    private static String text(byte[] data) {
        return new String(data, StandardCharsets.UTF_8);
    }

    private static String members(ZooKeeper client) throws Exception {
        return text(client.getConfig(false, new Stat()))
                .replaceAll("server[.](\\d+)=[^\\n]*:(p|o)[^\\n]*", "$1$2")
                .replaceAll("\\nversion=.*", "")
                .replace('\n', ' ');
    }

    /** Three servers become three others, the leader among those that go. */
    @Test
    void allServersAreReplacedUnderLoad() throws Exception {
        List<ServerKind> kinds = Ensemble.all(ServerKind.underTest(), 5);
        try (Ensemble ensemble =
                Ensemble.startChanging(directory, kinds, 3, Ensemble.quick().unsynced())) {
            ZooKeeperAdmin admin = connect(ensemble);
            assertThat(members(admin)).isEqualTo("1p 2p 3p");
            for (int id = 4; id <= 5; id++) {
                ensemble.start(ensemble.member(id));
            }
            ensemble.awaitAll();
            Load load = new Load(ensemble, Pace.BUSY);
            BlockingQueue<WatchedEvent> events = new ArrayBlockingQueue<>(8);
            Stat before = new Stat();
            admin.getConfig(events::add, before);

            Stat after = new Stat();
            byte[] joined =
                    admin.reconfigure(
                            ensemble.joiner(4) + "," + ensemble.joiner(5), null, null, -1, after);
            assertThat(text(joined)).endsWith("version=" + Long.toHexString(after.getMzxid()));
            assertThat(after.getMzxid()).isGreaterThan(before.getMzxid());
            assertThat(events.poll(SESSION_MILLIS, TimeUnit.MILLISECONDS))
                    .hasToString(
                            "WatchedEvent state:SyncConnected type:NodeDataChanged"
                                    + " path:/zookeeper/config zxid: "
                                    + after.getMzxid());
            assertThat(members(admin)).isEqualTo("1p 2p 3p 4p 5p");
            assertThatThrownBy(
                            () -> admin.reconfigure(null, "5", null, before.getMzxid(), new Stat()))
                    .isInstanceOf(KeeperException.BadVersionException.class);

            Member leader = ensemble.leader();
            int other = leader.id() == 1 ? 2 : 1;
            admin.reconfigure(null, leader.id() + "," + other, null, -1, new Stat());
            Await.until(
                    "another server leads",
                    Ensemble.PATIENCE,
                    () -> !ensemble.leader().equals(leader));
            load.awaitProgress(ensemble.members(), 20, "the change of the leader");
            load.check();
            admin.close();
        }
    }
}
