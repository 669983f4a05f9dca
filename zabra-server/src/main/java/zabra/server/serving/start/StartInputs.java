package zabra.server.serving.start;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import zabra.consensus.quorum.Member;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.server.config.ServerConfig;
import zabra.server.data.DirectoryIdentity;
import zabra.server.data.DiskFactory;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.server.serving.ensemble.StoredMembership;
import zabra.server.serving.ports.ServerLogins;

/**
 * What a server reads between its configuration and its data. The start and the {@link StartTrial}
 * use this code.
 *
 * @param config with the stored members
 * @param futureMembers the servers that a reload has found in the lines of {@code zoo.cfg}. They
 *     may follow, and become members with the next start
 */
public record StartInputs(ServerConfig config, ServerLogins logins, List<Member> futureMembers) {
    private static final int CONNECT_REQUEST_BYTES = 44;

    public StartInputs(ServerConfig config, ServerLogins logins) {
        this(config, logins, List.of());
    }

    /** A server needs these first, for its health port. */
    public static Certificates certificates(ServerConfig config) throws StartException {
        try {
            return Certificates.follow(config.tlsPorts());
        } catch (TlsException e) {
            throw new StartException(ServerExit.INVALID, e.getMessage(), e);
        }
    }

    /** Checks the directory, and returns the configuration with the stored members. */
    static ServerConfig withStoredMembers(
            ServerConfig config,
            DiskFactory disks,
            Consumer<String> notes,
            Consumer<String> warnings)
            throws IOException {
        if (config.requests().frameBytesMax() < CONNECT_REQUEST_BYTES) {
            throw new StartException(
                    ServerExit.INVALID,
                    "jute.maxbuffer="
                            + config.requests().frameBytesMax()
                            + " is too small for a client to connect. The unit is bytes, and the"
                            + " default is 1048575",
                    null);
        }
        config.storage().compression().load();
        DirectoryIdentity.verify(config.dirs(), config.identity());
        return StoredMembership.choose(config, disks, notes, warnings);
    }
}
