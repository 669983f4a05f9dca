package zabra.cli.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.DurableSteps;
import zabra.storage.Disk;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.MembershipFiles;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.ReplacedData;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tree.DataTree;

/** A member starts, and does the steps with which it installs the state of its leader. */
final class CopyJob implements Job {
    /** The member's own data. */
    enum Case {
        /** It has not even directories. */
        NONE,
        /** It must be repaired. Its files are kept as {@code damaged-*}. */
        DAMAGED,
        /** The leader does not have it. It is kept as {@code replaced-*.zip}. */
        DIFFERENT
    }

    private final Installation server;
    private final Case own;
    private DataTree leader;
    private String oldTree;
    private List<String> oldFiles;

    CopyJob(Installation server, Case own) {
        this.server = server;
        this.own = own;
    }

    @Override
    public void prepare() throws IOException {
        leader = History.in("/leader").at(1000).commit(9).tree();
        if (own == Case.NONE) {
            server.configure();
            return;
        }
        oldTree = History.text(server.install().tree());
        if (own == Case.DAMAGED) {
            Path log = server.dirs().logFiles().resolve("log.100000003");
            byte[] bytes = Files.readAllBytes(log);
            bytes[100] ^= 1;
            Files.write(log, bytes);
            CrashPoints.require(server.start().damaged(), "the server sees no damage");
        }
        oldFiles = contents();
    }

    @Override
    public void run(int attempt) throws IOException {
        Installation.Start start = server.start();
        Disk snapshots = new FileSystemDisk(server.dirs().snapshotFiles(), false);
        Disk logs = new FileSystemDisk(server.dirs().logFiles(), false);
        Disk home = new FileSystemDisk(server.dirs().data(), false);
        Snapshots files = new Snapshots(snapshots, logs, Snapshots.Compression.NONE);
        if (start.damaged()) {
            files.expectRepair(_ -> {});
        } else if (start.zab().lastLogged() < 0) {
            files.expectCopy();
        }
        EpochFiles epochs = new EpochFiles(snapshots);
        epochs.load(start.zab().lastLogged());
        DurableSteps steps =
                new DurableSteps(
                        new TxnLog(logs, new TxnLogOptions(0, 0, true)),
                        files,
                        new ReplacedData(
                                new Snapshots(snapshots, logs, Snapshots.Compression.NONE),
                                home,
                                _ -> {}),
                        epochs,
                        new MembershipFiles(snapshots),
                        new Recovery(snapshots, logs, RecoveryOptions.DEFAULT),
                        true,
                        () -> new DataTree(PastTree.OPTIONS));
        steps.perform(new DurableStep.AcceptedEpoch(1));
        steps.perform(new DurableStep.Install(leader.lastZxid(), leader, true, false));
        steps.perform(new DurableStep.CurrentEpoch(1));
        steps.perform(new DurableStep.Admit());
    }

    /** A new member stores the epoch before it has the data. */
    @Override
    public String state() throws IOException {
        Installation.Start start = server.start();
        return own == Case.NONE && start.zab().lastLogged() <= 0 ? "no data" : start.state();
    }

    @Override
    public void checkCopies() throws IOException {
        if (own == Case.NONE || contents().containsAll(oldFiles)) {
            return;
        }
        for (Path copy : Installation.list(server.dirs().data(), "replaced-.*\\.zip")) {
            if (own == Case.DIFFERENT && History.read(copy, Moment.END).equals(oldTree)) {
                return;
            }
        }
        throw new IOException("the old data is lost. There are only " + server.dataFiles());
    }

    private List<String> contents() throws IOException {
        List<String> contents = new ArrayList<>();
        for (Path file : server.dataFiles()) {
            contents.add(HexFormat.of().formatHex(Files.readAllBytes(file)));
        }
        return contents;
    }
}
