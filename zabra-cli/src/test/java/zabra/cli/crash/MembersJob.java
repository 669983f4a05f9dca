package zabra.cli.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.server.config.ConfigUpdate;
import zabra.storage.FileSystemDisk;
import zabra.storage.MembershipFiles;

/** A member stores a change of the members in its data directory, and then in {@code zoo.cfg}. */
final class MembersJob implements Job {
    private final Path file = Path.of(Installation.CONFIG);
    private final Installation server;
    private final boolean first;
    private Membership before;
    private String original;

    /**
     * @param first whether {@code zoo.cfg} still has the server lines itself
     */
    MembersJob(Installation server, boolean first) {
        this.server = server;
        this.first = first;
    }

    private Membership members(int count) {
        StringBuilder lines = new StringBuilder();
        for (int sid = 1; sid <= count; sid++) {
            lines.append(server.line(sid));
        }
        return Membership.parse(lines.toString()).withVersion(Zxid.of(1, count));
    }

    private void store(Membership members) throws IOException {
        new MembershipFiles(new FileSystemDisk(server.dirs().snapshotFiles(), false))
                .write(members.version(), members.lines(), Optional.empty());
        new ConfigUpdate(file, 1, false).write(members);
    }

    @Override
    public void prepare() throws IOException {
        server.install();
        original = Files.readString(file);
        if (!first) {
            store(members(2));
            store(members(4));
        }
        before = Installation.membersIn(file);
    }

    @Override
    public void run(int attempt) throws IOException {
        store(members(5));
    }

    @Override
    public String state() throws IOException {
        return server.start().state();
    }

    @Override
    public String result() throws IOException {
        return Installation.membersIn(file).text();
    }

    /** The configuration must be whole by itself, because the data directory can be lost. */
    @Override
    public void checkCopies() throws IOException {
        Membership named = Installation.membersIn(file);
        CrashPoints.require(
                List.of(before.text(), members(5).text()).contains(named.text()),
                "zoo.cfg has other members: " + named.text());
        Path copy = file.resolveSibling("zoo.cfg.bak");
        CrashPoints.require(
                Files.readString(Files.exists(copy) ? copy : file).equals(original),
                "the first zoo.cfg is lost");
    }
}
