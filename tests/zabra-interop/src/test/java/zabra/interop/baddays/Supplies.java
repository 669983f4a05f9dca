package zabra.interop.baddays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kerby.kerberos.kerb.KrbException;
import zabra.interop.ensemble.NamespaceNetwork;
import zabra.interop.ensemble.SlowLink;
import zabra.interop.ensemble.SlowSyncs;
import zabra.interop.server.Kdc;

/**
 * What all ensembles of one run share: two small C programs, a KDC and old snapshots. Thread-safe.
 */
final class Supplies implements AutoCloseable {
    /** The tests run in their module's directory. */
    static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    private final Path directory;
    private final Path slowSync;
    private final Path slowNetwork;
    private final Map<Integer, String> logins = new HashMap<>();
    private Kdc kdc;
    private OldSnapshots snapshots;

    Supplies(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        slowSync = SlowSyncs.compile(directory);
        slowNetwork = SlowLink.compile(directory);
    }

    Path slowSync() {
        return slowSync;
    }

    Path slowNetwork() {
        return slowNetwork;
    }

    synchronized Kdc kdc() throws IOException, KrbException {
        if (kdc == null) {
            kdc = Kdc.start(directory.resolve("kdc"));
        }
        return kdc;
    }

    /** The JAAS file with which that server logs in to the other servers. */
    synchronized String jaas(int server) throws IOException, KrbException {
        if (!logins.containsKey(server)) {
            String entry = kdc().jaasEntry("zookeeper/" + NamespaceNetwork.name(server));
            logins.put(server, "QuorumServer" + entry + "QuorumLearner" + entry);
        }
        return logins.get(server);
    }

    synchronized OldSnapshots snapshots() throws Exception {
        if (snapshots == null) {
            snapshots = OldSnapshots.write(directory.resolve("old"));
        }
        return snapshots;
    }

    @Override
    public synchronized void close() throws KrbException {
        if (kdc != null) {
            kdc.close();
        }
    }
}
