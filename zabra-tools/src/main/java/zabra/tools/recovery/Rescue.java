package zabra.tools.recovery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.server.config.ConfigUpdate;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.ensemble.StoredMembership;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.LastWrite;
import zabra.storage.MembershipFiles;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Point;
import zabra.tools.history.ReadableEnd;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.DataTree;

/**
 * Makes a stopped member the only voter of its ensemble. Its new epoch and the version of its
 * membership are above those of the old members, so they cannot replace its data.
 */
public final class Rescue {
    private final Path file;
    private final RestoreTool target;
    private final ServerConfig config;
    private final EnsembleConfig ensemble;
    private final OtherMembers others;

    /** With Kerberos, and with some certificates, a server accepts only the hosts of members. */
    private final boolean checksHosts;

    private final Optional<LastWrite> present;
    private final NewStart start;
    private final long acceptedEpoch;
    private final Optional<String> damage;
    private final Optional<LaterWrites> discarded;

    /**
     * Reads the server's files, and changes nothing.
     *
     * @param moment the end of a damaged log is the last transaction before the damage
     */
    public Rescue(Path file, Moment moment, Replay replay) throws IOException {
        this.file = file;
        DataLocation location = new DataLocation(file, null);
        config = location.config();
        ensemble =
                StoredMembership.choose(config, FileSystemDisk::new, _ -> {}, _ -> {})
                        .ensemble()
                        .orElseThrow(() ->
                                new IOException(
                                        file
                                                + " describes a standalone server, which needs no"
                                                + " quorum"));
        others = OtherMembers.of(ensemble);
        checksHosts = ensemble.ports().tls().isPresent() || hasQuorumLogins(file);
        target = new RestoreTool(location, true, false);
        present = target.present();
        try (Source source = Source.open(file.toString(), null, null)) {
            Optional<ReadableEnd> readable = Optional.empty();
            PastTree<DataTree> past;
            try {
                past = source.treeAt(moment, replay);
            } catch (IOException e) {
                if (moment.equals(Moment.END)) {
                    readable = ReadableEnd.of(source, replay);
                    past = readable.orElseThrow(() -> e).past();
                } else if (isRescued()) {
                    // A killed rescue may still have to write zoo.cfg.
                    replay.warnings()
                            .accept("this server is already rescued, so --at has no effect");
                    past = source.treeAt(Moment.END, replay);
                } else {
                    throw e;
                }
            }
            damage = readable.map(ReadableEnd::damage);
            discarded = LaterWrites.in(location, past.point().zxid());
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

    /** The tools read a configuration without these logins, so that they need no JAAS file. */
    private static boolean hasQuorumLogins(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                .anyMatch(
                        line -> line.matches("(?i)\\s*quorum\\.auth\\.enableSasl[\\s=:]+true\\s*"));
    }

    /** Whether the files are the result of a rescue, and the server has logged nothing since. */
    private boolean isRescued() throws IOException {
        return others.all().isEmpty()
                && present.map(LastWrite::zxid).equals(Optional.of(ensemble.membership().version()))
                && !DataLocation.holds(target.location().dirs().logFiles(), "log.");
    }

    public NewStart start() {
        return start;
    }

    /** Why the log cannot be read to its end; empty if it can. */
    public Optional<String> damage() {
        return damage;
    }

    /** The numbers of the servers that stop being members. */
    public List<Long> removed() {
        return others.all().stream().map(Member::sid).toList();
    }

    /** What will happen, and what may be lost. */
    public List<String> plan() {
        Point last = start.past().point();
        List<String> lines = new ArrayList<>();
        lines.add(
                "Server "
                        + ensemble.sid()
                        + (others.all().isEmpty()
                                ? " is already the only member."
                                : " becomes the only voter. These servers are removed: "
                                        + removed()
                                        + "."));
        damage.ifPresent(text -> lines.add("Its log is damaged: " + text + "."));
        lines.add(
                (damage.isEmpty() && discarded.isEmpty()
                                ? "Its last transaction is "
                                : "The last transaction that it keeps is ")
                        + last
                        + ". Every write that the others committed after it is lost.");
        discarded.ifPresent(later ->
                lines.add(
                        "Later transactions in its own log that are lost: at least "
                                + later.count()
                                + ", up to "
                                + later.last()
                                + "."));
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
        Optional<String> running = others.running();
        if (running.isPresent()) {
            throw new IOException(
                    running.get() + ". Stop all servers, and rescue the one with the highest zxid");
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
        if (!target.present().equals(present)) {
            throw new IOException(
                    "the server has written since the plan was made. Run the command again");
        }
    }

    /** The command that starts the server. */
    public String startCommand() {
        return new ShellLine("server").add(file).toString();
    }

    /** The commands that add the old members again, the voters first. They need no login. */
    public List<String> addCommands() {
        return others.all().stream()
                .sorted(Comparator.comparing(member -> !member.isParticipant()))
                .map(this::withClientAddress)
                .map(this::addCommand)
                .toList();
    }

    /** A new member's line needs a client port. If it had none, it gets that of this server. */
    private Member withClientAddress(Member member) {
        if (member.hasClientAddress()) {
            return member;
        }
        return Member.parse(
                member.sid(),
                config.clientPort().isListening()
                        ? member + ";" + config.clientPort().port()
                        : member + ";;" + config.tls().securePort().port());
    }

    private String addCommand(Member member) {
        ShellLine line = new ShellLine("ensemble").add("add", member.sid() + "=" + member, file);
        return (checksHosts ? line.add("--observer-first") : line).toString();
    }
}
