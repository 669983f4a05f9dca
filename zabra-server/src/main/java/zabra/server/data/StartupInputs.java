package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import zabra.peer.durable.ServerDisks;
import zabra.peer.durable.StartOptions;
import zabra.server.config.ConfigUpdate;
import zabra.server.config.DataDirs;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.storage.Disk;
import zabra.storage.DiskRoom;

/** Turns a configuration into what a {@link Startup} takes. */
public final class StartupInputs {

    private StartupInputs() {}

    public static StartOptions options(ServerConfig config) {
        return new StartOptions(
                config.storage().recovery(),
                config.storage().compression(),
                config.tree().tree().digest(),
                config.storage().log(),
                room(config),
                config.ensemble().map(StartupInputs::member));
    }

    private static StartOptions.Member member(EnsembleConfig own) {
        return new StartOptions.Member(
                own.sid(),
                own.membership(),
                own.mayBegin(),
                own.update()
                        .<StartOptions.ForeignChange>map(
                                file -> current -> ConfigUpdate.proposed(file, current))
                        .orElse(StartOptions.ForeignChange.NONE));
    }

    /** Empty if the server may delete no old files. */
    static Optional<DiskRoom.Options> room(ServerConfig config) {
        return config.isPurgeOff()
                ? Optional.empty()
                : Optional.of(
                        new DiskRoom.Options(
                                config.purge().retain(),
                                config.storage().log().preallocateBytes(),
                                !config.origin().hasSnapshotSize()));
    }

    /** Opens a directory of the server. */
    public interface Opener {
        Disk open(Path directory) throws IOException;
    }

    /** The saved copies go into the dataDir if the server may write there. */
    public static ServerDisks disks(DataDirs dirs, Opener opener) throws IOException {
        Disk snapshots = opener.open(dirs.snapshotFiles());
        boolean oneDirectory = dirs.logFiles().equals(dirs.snapshotFiles());
        return new ServerDisks(
                snapshots,
                oneDirectory ? snapshots : opener.open(dirs.logFiles()),
                Files.isWritable(dirs.data()) ? opener.open(dirs.data()) : snapshots,
                opener.open(dirs.log()));
    }
}
