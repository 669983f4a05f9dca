package zabra.server;

import java.io.IOException;
import java.util.function.Consumer;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.server.config.ServerConfig;
import zabra.server.data.DirectoryIdentity;
import zabra.server.data.DiskFactory;
import zabra.server.ensemble.StoredMembership;
import zabra.server.ports.ServerLogins;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.storage.FileSystemDisk;

/**
 * What a server reads between its configuration and its data. The start and both checks use this
 * code.
 *
 * @param config with the stored members
 */
public record StartInputs(ServerConfig config, ServerLogins logins) {
    /**
     * Fails as the start would, but changes no file and opens no port. The caller verifies that the
     * directories are writable.
     *
     * @throws zabra.storage.StorageException if the directory belongs to another server
     */
    public static StartInputs check(ServerConfig config, Consumer<String> warnings)
            throws IOException {

        certificates(config).close();
        return read(config, FileSystemDisk::new, warnings, warnings);
    }

    /** A server needs these first, for its health port. */
    static Certificates certificates(ServerConfig config) throws StartException {
        try {
            return Certificates.follow(config.tlsPorts());
        } catch (TlsException e) {
            throw new StartException(ServerExit.INVALID, e.getMessage(), e);
        }
    }

    static StartInputs read(
            ServerConfig config,
            DiskFactory disks,
            Consumer<String> notes,
            Consumer<String> warnings)
            throws IOException {
        ServerLogins logins = ServerLogins.read(config);
        config.storage().compression().load();
        DirectoryIdentity.verify(config.dirs(), config.identity());
        return new StartInputs(StoredMembership.choose(config, disks, notes, warnings), logins);
    }
}
