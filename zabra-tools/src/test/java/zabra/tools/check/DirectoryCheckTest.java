package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

final class DirectoryCheckTest {
    @TempDir private Path directory;

    @Test
    void afterAFailureItLooksAgainForAServer() throws IOException {
        DataDirs dirs = new DataDirs(directory, directory, false);
        Files.writeString(
                Files.createDirectory(dirs.logFiles()).resolve("log.1"), "this is not a log");
        assertThat(checkWithoutKnownServer(dirs))
                .contains("data-damaged")
                .doesNotContain("data-in-use");
        try (DirectoryLock _ = DirectoryLock.take(dirs.logFiles())) {
            assertThat(checkWithoutKnownServer(dirs))
                    .containsOnlyOnce("data-damaged")
                    .containsOnlyOnce("data-in-use");
        }
    }

    /** Such as a ZooKeeper in another container, or of another user. */
    @Test
    void theWritesOfAServerThatCannotBeFoundAreNoDamage() throws Exception {
        DataDirs dirs = new DataDirs(directory, directory, false);
        FileSystemDisk disk = new FileSystemDisk(dirs.logFiles(), true);
        new Snapshots(disk, disk, Snapshots.Compression.NONE)
                .write(new DataTree(new TreeOptions(true, false, true)).image());
        AtomicBoolean done = new AtomicBoolean();
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(1 << 20, 0, true))) {
            create(log, 1);
            FutureTask<Void> server =
                    new FutureTask<>(() -> {
                        for (int zxid = 2; zxid < 5000 && !done.get(); zxid++) {
                            create(log, zxid);
                        }
                        return null;
                    });
            Thread.ofPlatform().start(server);
            try {
                for (int i = 0; i < 20; i++) {
                    assertThat(checkWithoutKnownServer(dirs)).contains("data-good");
                }
            } finally {
                done.set(true);
                server.get();
            }
        }
    }

    private static void create(TxnLog log, int zxid) throws IOException {
        Txn txn =
                new Txn.Create(
                        OpCode.CREATE, "/n" + zxid, Slice.of(new byte[1]), Acl.OPEN, false, zxid);
        JuteWriter out = new JuteWriter();
        new LoggedTxn(7, zxid, zxid, 1000, txn, false, 0).write(out);
        log.append(zxid, Slice.of(out.toByteArray()));
        log.sync();
    }

    private static String checkWithoutKnownServer(DataDirs dirs) {
        CheckReport report = new CheckReport();
        new DirectoryCheck(dirs, Optional.empty(), Optional.empty(), report).check();
        return report.json();
    }
}
