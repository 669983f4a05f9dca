package zabra.tools.canary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.protocol.Paths;
import zabra.tools.connect.Connector;

/**
 * Chooses the state file of a canary without {@code --state}. Each canary of a directory has one of
 * the files {@code zabra-canary.json}, {@code zabra-canary-2.json} and so on.
 */
public final class StateDirectory {
    private static final Pattern NAME = Pattern.compile("zabra-canary(-\\d+)?\\.json");
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    /** Asks the servers. */
    interface Znodes {
        boolean exists(String path) throws IOException, InterruptedException;
    }

    private record Stored(Path file, StateFile.State state) {}

    private final Path directory;
    private final String root;
    private final List<String> servers;

    /** The canary's znode is a child of {@code root}. */
    public StateDirectory(Path directory, String root, List<String> servers) {
        this.directory = directory;
        this.root = root;
        this.servers = servers;
    }

    /**
     * Opens a free file that names one of the servers, or whose znode the servers have. Otherwise
     * it creates a file.
     */
    public StateFile open(Connector connector) throws IOException, InterruptedException {
        return open(znode -> exists(connector, znode));
    }

    StateFile open(Znodes znodes) throws IOException, InterruptedException {
        List<Path> foreign = new ArrayList<>();
        List<Path> unused = new ArrayList<>();
        for (Stored each : stored()) {
            Optional<StateFile> free = StateFile.tryOpen(each.file(), root, servers);
            if (free.isEmpty()) {
                continue;
            }
            if (each.state().isUsed() && !Collections.disjoint(each.state().servers(), servers)) {
                return free.get();
            }
            free.get().close();
            if (each.state().isUsed() && znodes.exists(each.state().znode())) {
                return StateFile.open(each.file(), root, servers);
            }
            (each.state().isUsed() ? foreign : unused).add(each.file());
        }
        StateFile created = create(unused);
        if (!foreign.isEmpty()) {
            // Another ensemble looks the same as renamed servers that have lost the znode.
            created.missEarlierWrites(
                    ("%s names other servers, and these servers lack its znode. If they are the"
                                    + " same ensemble, check them with --state %1$s.")
                            .formatted(foreign.getFirst()));
        }
        return created;
    }

    /**
     * The files about the same servers come first, and then those that share a server. Of equal
     * files, the one with the worst result comes first.
     */
    private List<Stored> stored() throws IOException {
        List<Stored> stored = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(StateDirectory::isStateFile).toList()) {
                StateFile.read(file)
                        .filter(state -> Paths.parent(state.znode()).equals(root))
                        .ifPresent(state -> stored.add(new Stored(file, state)));
            }
        }
        stored.sort(
                Comparator.comparingInt(this::distance)
                        .thenComparing(each -> each.state().past().found().proofs().isEmpty())
                        .thenComparing(each -> each.state().past().found().gaps().isEmpty())
                        .thenComparingInt(each -> each.file().toString().length())
                        .thenComparing(Stored::file));
        return stored;
    }

    private static boolean isStateFile(Path file) {
        return NAME.matcher(file.getFileName().toString()).matches();
    }

    private int distance(Stored stored) {
        List<String> named = stored.state().servers();
        if (Set.copyOf(named).equals(Set.copyOf(servers))) {
            return 0;
        }
        return Collections.disjoint(named, servers) ? 2 : 1;
    }

    /** A file that has no write yet, as after a wrong address, serves as a new one. */
    private StateFile create(List<Path> unused) throws IOException {
        for (int number = 1; ; number++) {
            Path file =
                    directory.resolve("zabra-canary" + (number == 1 ? "" : "-" + number) + ".json");
            Optional<StateFile> opened =
                    unused.contains(file) || StateFile.read(file).isEmpty()
                            ? StateFile.tryOpen(file, root, servers)
                            : Optional.empty();
            if (opened.isPresent()) {
                return opened.get();
            }
        }
    }

    private boolean exists(Connector connector, String znode)
            throws IOException, InterruptedException {
        ConnectString all = ConnectString.parse(String.join(",", servers));
        try (ZabraClient client = connector.client(all, SESSION_TIMEOUT).connect()) {
            connector.credentials().forEach(credential -> credential.addTo(client));
            client.sync(znode).await();
            return client.exists(znode).await().isPresent();
        } catch (ClientException e) {
            throw new IOException(
                    "cannot ask the servers whether a state file of this directory is theirs: "
                            + e.getMessage()
                            + ". Check --server, or name the file with --state",
                    e);
        }
    }
}
