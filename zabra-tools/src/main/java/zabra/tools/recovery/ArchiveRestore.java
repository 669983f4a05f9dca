package zabra.tools.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import zabra.recovery.Clusters;
import zabra.recovery.Facts;
import zabra.recovery.LaterWrites;
import zabra.recovery.NewId;
import zabra.recovery.Request;
import zabra.recovery.Rules;
import zabra.storage.LastWrite;
import zabra.storage.StoredHistory;
import zabra.tools.data.Archive;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.TreeSearch;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.EnsembleId;

/** Restores an archive with its sessions and zxids. The archive is read once, as a stream. */
public final class ArchiveRestore {
    /** Sees the plan when the archive is checked, and before anything is replaced. */
    public interface Review {
        /**
         * @param replaced the end of the server's data; empty if it has none
         * @throws IOException to keep the server's data
         */
        void accept(
                Archive archive,
                Optional<LastWrite> replaced,
                LaterWrites discarded,
                RuleChange rules,
                Clusters clusters)
                throws IOException;
    }

    private final RestoreTool target;
    private final Replay replay;
    private final Review review;

    public ArchiveRestore(RestoreTool target, Replay replay, Review review) {
        this.target = target;
        // This mode gives the tree that a server would read from the archive, exact or not.
        this.replay = new Replay(true, replay.progress(), replay.warnings());
        this.review = review;
    }

    /** Unpacks the archive into a temporary directory in {@code scratch}, and changes nothing. */
    public void inspect(InputStream in, Path scratch) throws IOException {
        target.check();
        Archive.inspect(in, scratch, (archive, files) -> review(archive, files, target.facts()));
    }

    /** Keeps the old data if the archive is damaged. Returns the saved copy of the old files. */
    public Optional<Path> apply(InputStream in) throws IOException {
        return target.install(
                install -> {
                    Facts facts = target.facts();
                    Archive archive = Archive.unpack(in, install.snapshots(), install.logs());
                    Request request = new Request.Exact(archive.summary().lastZxid());
                    install.finish(
                            RefusedException.require(
                                    Rules.decide(facts, request),
                                    target.location(),
                                    "the archive"));
                    StoredHistory files = new StoredHistory(install.snapshots(), install.logs());
                    NewId id = review(archive, files, facts);
                    if (id instanceof NewId.Proposed) {
                        try (Source source = Source.ofFiles("the archive", files)) {
                            install.archiveWithId(source.treeAt(Moment.END, replay).tree(), id);
                        }
                    }
                },
                _ -> {});
    }

    /** Returns what the restore does to the id of the archive. */
    private NewId review(Archive archive, StoredHistory files, Facts facts) throws IOException {
        LaterWrites discarded =
                target.laterWrites(
                        facts,
                        archive.summary().lastZxid(),
                        zxid -> LaterWrites.timeIn(files, zxid));
        Optional<TreeSearch.Found> own = target.search(facts);
        Optional<TreeSearch.Found> restored = TreeSearch.in(files, archive.end());
        long id = restored.map(TreeSearch.Found::ensembleId).orElse(EnsembleId.NONE);
        long ownId = target.ensembleId(facts, own);
        review.accept(
                archive,
                facts.data().last(),
                discarded,
                new RuleChange(
                        own.map(TreeSearch.Found::rules), restored.map(TreeSearch.Found::rules)),
                target.clusters(
                        archive.summary().cluster(), EnsembleId.differ(id, ownId), facts, own));
        return NewId.withoutPlan(id, ownId);
    }
}
