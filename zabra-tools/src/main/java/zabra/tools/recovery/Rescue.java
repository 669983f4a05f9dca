package zabra.tools.recovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.server.config.ConfigUpdate;
import zabra.server.config.EnsembleConfig;
import zabra.server.ensemble.StoredMembership;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.MembershipFiles;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Point;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.DataTree;

/**
 * Makes a stopped member the only voter of its ensemble. Its new epoch and the version of its
 * membership are above those of the old members, so they cannot replace its data.
 */
public final class Rescue {
    private static final int CONNECT_TIMEOUT_MILLIS = 2000;

    private final Path file;
    private final RestoreTool target;
    private final EnsembleConfig ensemble;
    private final List<Member> others;
    private final NewStart start;
    private final long acceptedEpoch;

    /** Reads the server's files, and changes nothing. */
    public Rescue(Path file, Replay replay) throws IOException {
        this.file = file;
        DataLocation location = new DataLocation(file, null);
        ensemble =
                StoredMembership.choose(location.config(), FileSystemDisk::new, _ -> {}, _ -> {})
                        .ensemble()
                        .orElseThrow(() ->
                                new IOException(
                                        file
                                                + " describes a standalone server, which needs no"
                                                + " quorum"));
        others =
                ensemble.membership().members().values().stream()
                        .filter(member -> member.sid() != ensemble.sid())
                        .toList();
        target = new RestoreTool(location, true, false);
        try (Source source = Source.open(file.toString(), null, null)) {
            PastTree<DataTree> past = source.treeAt(Moment.END, replay);
            acceptedEpoch = source.epoch();
            start =
                    NewStart.of(
                            past,
                            NewStart.epochAfter(
                                    Math.max(
                                            acceptedEpoch,
                                            Zxid.epoch(ensemble.membership().version()))));
        }
    }

    public NewStart start() {
        return start;
    }

    /** The numbers of the servers that stop being members. */
    public List<Long> removed() {
        return others.stream().map(Member::sid).toList();
    }

    /** What will happen, and what may be lost. */
    public List<String> plan() {
        Point last = start.past().point();
        List<String> lines = new ArrayList<>();
        lines.add(
                "Server "
                        + ensemble.sid()
                        + (others.isEmpty()
                                ? " is already the only member."
                                : " becomes the only voter. These servers are removed: "
                                        + removed()
                                        + "."));
        lines.add(
                "Its last transaction is "
                        + last
                        + ". Every write that the others committed after it is lost.");
        if (acceptedEpoch > Zxid.epoch(last.zxid())) {
            lines.add(
                    "It has seen the later epoch "
                            + acceptedEpoch
                            + ", but has no transaction of it.");
        }
        lines.add("Its last transactions count as committed, even if no client got their replies.");
        lines.add(start.text());
        lines.add(
                file + " gets the new members, standaloneEnabled=false and reconfigEnabled=true.");
        return lines;
    }

    /** Fails if this server or another member runs, or if the configuration cannot be changed. */
    public void check() throws IOException {
        target.check();
        if (!Files.isWritable(file.toRealPath().getParent())
                || !Files.isWritable(file.toAbsolutePath().getParent())) {
            throw new IOException("the directory of " + file + " is not writable");
        }
        for (Member other : others) {
            for (Member.Endpoint endpoint : other.endpoints()) {
                if (answers(endpoint)) {
                    throw new IOException(
                            "server "
                                    + other.sid()
                                    + " still runs at "
                                    + endpoint
                                    + ". Stop all servers, and rescue the one with the highest"
                                    + " zxid");
                }
            }
        }
    }

    private static boolean answers(Member.Endpoint endpoint) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(endpoint.host(), endpoint.electionPort()),
                    CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the directory that has the old files and the old configuration. It may be repeated
     * after a crash.
     */
    public Path apply() throws IOException {
        check();
        Membership alone =
                Membership.majority(
                        start.zxid(),
                        List.of(ensemble.present().withRole(Member.Role.PARTICIPANT)));
        ConfigUpdate update = new ConfigUpdate(file, ensemble.sid(), ensemble.advertised());
        RestoreTool.Content<Void> content =
                (snapshots, logs) -> {
                    checkUnchanged();
                    start.write(snapshots, logs);
                    new MembershipFiles(snapshots)
                            .write(alone.version(), alone.lines(), Optional.empty());
                    return null;
                };
        // If zoo.cfg cannot be replaced, that shows before the data changes. The stored members
        // override those in the file, so the server is rescued once the data has changed.
        RestoreTool.Saved configure =
                directory -> {
                    DurableFiles.replaceLike(
                            file, directory.resolve("zoo.cfg"), out -> Files.copy(file, out));
                    update.allowSingleVoter();
                };
        Path saved = target.install(content, configure).saved().orElseThrow();
        update.write(alone);

        return saved;
    }

    /** The server may have run while the user read the plan. */
    private void checkUnchanged() throws IOException {
        try (Source source = Source.open(file.toString(), null, null)) {
            if (!source.end().equals(Optional.of(start.past().point()))) {
                throw new IOException(
                        "the server has written since the plan was made. Run the command again");
            }
        }
    }
}
