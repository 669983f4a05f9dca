package zabra.tools.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.recovery.Facts;
import zabra.recovery.Install;
import zabra.recovery.LaterWrites;
import zabra.recovery.Plan;
import zabra.recovery.Request;
import zabra.recovery.Rules;
import zabra.recovery.SourceFacts;
import zabra.server.config.ConfigUpdate;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.data.MissingLog;
import zabra.server.data.history.ShellLine;
import zabra.server.serving.ensemble.StoredMembership;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.TreeSearch;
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

    private final Facts facts;
    private final Plan decided;
    private final NewTree tree;
    private final long acceptedEpoch;
    private final Optional<String> damage;
    private final LaterWrites discarded;
    private final RuleChange rules;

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
        Optional<StorageException> missing = MissingLog.find(config.dirs());
        if (missing.isPresent()) {
            throw missing.get();
        }
        others = OtherMembers.of(ensemble);
        checksHosts = ensemble.ports().tls().isPresent() || location.hasQuorumLogins();
        target = new RestoreTool(location, true, false);
        facts = target.facts();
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
            discarded = target.laterWrites(past.point().zxid());
            SourceFacts found = source.facts(past);
            acceptedEpoch = found.newestEpoch();
            Request request = new Request.Rescue(found, ensemble.membership().version());
            decided =
                    RefusedException.require(Rules.decide(facts, request), location, past.source());
            tree = NewTree.of(past, decided);
        }
        rules = tree.replacing(target.search(facts).map(TreeSearch.Found::rules));
    }

    /** Whether the files are the result of a rescue, and the server has logged nothing since. */
    private boolean isRescued() throws IOException {
        return others.all().isEmpty()
                && facts.data().lastZxid() == ensemble.membership().version()
                && !facts.data().hasLog();
    }

    public RuleChange rules() {
        return rules;
    }

    public NewTree tree() {
        return tree;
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
        Point last = tree.past().point();
        List<String> lines = new ArrayList<>();
        lines.add(
                "Server "
                        + ensemble.sid()
                        + (others.all().isEmpty()
                                ? " is already the only member."
                                : " becomes the only voter. These servers are removed: "
                                        + removed()
                                        + "."));
        damage.ifPresent(text -> lines.add("The server's log is damaged: " + text + "."));
        lines.add(
                (damage.isEmpty() && discarded.count() == 0
                                ? "The server's last transaction is "
                                : "The last transaction that it keeps is ")
                        + last
                        + ". Every write that the other servers committed later is lost.");
        if (discarded.count() > 0) {
            lines.add(
                    "Later transactions in its own log that are lost: at least "
                            + discarded.count()
                            + ", up to "
                            + new Point(
                                    discarded.lastZxid(), OptionalLong.of(discarded.lastMillis()))
                            + ".");
        }
        if (acceptedEpoch > Zxid.epoch(last.zxid())) {
            lines.add(
                    "The server has seen a later election (epoch "
                            + acceptedEpoch
                            + "), but no write after it. Another server may have later writes.");
        }
        if (!others.all().isEmpty()) {
            lines.add(
                    "First compare the dry runs of all servers that still have data, and rescue the"
                            + " one with the highest zxid.");
        }
        lines.add(
                "The server's last transactions count as committed, even if no client got their"
                        + " replies.");
        lines.add(tree.text());
        lines.add(rules.text());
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
        Membership alone = Install.onlyVoter(tree.start(), ensemble.present());
        ConfigUpdate update = new ConfigUpdate(file, ensemble.sid(), ensemble.advertised());
        RestoreTool.Content content =
                install -> {
                    install.tree(tree.start());
                    install.members(alone);
                    install.finish(decided);
                };
        // If zoo.cfg cannot be replaced, that shows before the data changes. The stored members
        // override those in the file, so the server is rescued once the data has changed.
        RestoreTool.Saved configure =
                directory -> {
                    DurableFiles.replaceLike(
                            file, directory.resolve("zoo.cfg"), out -> Files.copy(file, out));
                    update.allowSingleVoter();
                };
        Path saved = target.install(facts, content, configure).orElseThrow();
        update.write(alone);

        return saved;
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
