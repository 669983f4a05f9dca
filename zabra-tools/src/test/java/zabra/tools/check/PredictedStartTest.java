package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.JuteWriter;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.MembershipFiles;
import zabra.storage.NewestLog;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/** The check of a stopped member with a dataLogDir says what its start would do. */
final class PredictedStartTest {

    private static final String MEMBERS =
            """
            server.1=127.0.0.1:2881:3881
            server.2=127.0.0.1:2882:3882
            server.3=127.0.0.1:2883:3883
            """;
    private static final String WAITS = "does not vote or serve until it has copied";

    @TempDir private Path home;

    private ServerConfig config;
    private FileSystemDisk snapshots;

    private void writeMember(long epoch) throws Exception {
        Path data = Files.createDirectory(home.resolve("data"));
        Files.writeString(data.resolve("myid"), "1");
        Path file =
                Files.writeString(
                        home.resolve("zoo.cfg"),
                        "dataDir=%s\ndataLogDir=%s\nclientPort=2181\ninitLimit=10\nsyncLimit=5\n%s"
                                .formatted(data, home.resolve("log"), MEMBERS));
        config = ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
        snapshots = new FileSystemDisk(config.dirs().snapshotFiles(), true);
        FileSystemDisk logs = new FileSystemDisk(config.dirs().logFiles(), true);
        new Snapshots(snapshots, logs, Snapshots.Compression.NONE)
                .write(new DataTree(TreeOptions.DEFAULT).image());
        EpochFiles.create(snapshots, new EpochFiles.Epochs(epoch, epoch));
        try (TxnLog log = new TxnLog(logs, TxnLogOptions.DEFAULT)) {
            long zxid = Zxid.of(epoch, 1);
            JuteWriter out = new JuteWriter();
            new LoggedTxn(7, 0, zxid, 1000, new Txn.CreateSession(4000), false, 0).write(out);
            log.append(zxid, Slice.of(out.toByteArray()));
        }
        assertThat(check()).contains("data-good");
    }

    private String check() throws IOException {
        List<String> before = snapshots.list();
        CheckReport report = new CheckReport();
        new DirectoryCheck(config.dirs(), Optional.of(config), Optional.empty(), report).check();
        assertThat(snapshots.list()).isEqualTo(before);
        return report.json();
    }

    @Test
    void aDamagedChangeOfTheMembersPreventsTheStart() throws Exception {
        writeMember(1);
        new MembershipFiles(snapshots).write(0, MEMBERS, Optional.of("server.1=garbage"));

        assertThat(check())
                .contains("data-damaged", "zoo.cfg.dynamic.next")
                .doesNotContain("data-good", WAITS);
    }

    @Test
    void anUnfinishedCopyIsDropped() throws Exception {
        writeMember(1);
        snapshots.open("copying").close();

        assertThat(check()).contains("incomplete", WAITS).doesNotContain("data-good");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aMemberWithOnlyItsLogWaitsForALeader(long epoch) throws Exception {
        writeMember(epoch);
        for (String name : snapshots.list()) {
            snapshots.delete(name);
        }

        assertThat(check()).contains(WAITS).doesNotContain("data-good", "Restore a snapshot");
        assertThat(
                        NewestLog.hasZabraWrittenLast(
                                snapshots, FileSystemDisk.unchecked(config.dirs().logFiles())))
                .isTrue();
    }
}
