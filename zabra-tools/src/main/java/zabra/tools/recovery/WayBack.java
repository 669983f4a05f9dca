package zabra.tools.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.peer.access.TreeRules;
import zabra.recovery.Decision;
import zabra.recovery.Facts;
import zabra.recovery.Install;
import zabra.recovery.LaterWrites;
import zabra.recovery.NewStart;
import zabra.recovery.Plan;
import zabra.recovery.Refusal;
import zabra.recovery.Request;
import zabra.recovery.Rules;
import zabra.recovery.StoredData;
import zabra.storage.Disk;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.storage.StoredHistory;
import zabra.tools.data.RestoreTool;
import zabra.tools.data.SavedFiles;
import zabra.tools.data.TreeSearch;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;

/** Gives a stopped server the data that it had before its last restore. */
public final class WayBack {
    private final RestoreTool target;
    private final Facts facts;
    private final Path saved;
    private final Optional<StoredData> savedData;
    private final long zxid;

    /** Empty if the server has already gone back. */
    private final Optional<Plan> plan;

    /**
     * Reads the server's files, and changes nothing. Fails if there is no way back.
     *
     * @param asked the zxid of the restore; empty for the server's last one
     * @param mayEmpty see {@link Request.Back}
     */
    public WayBack(RestoreTool target, OptionalLong asked, boolean mayEmpty) throws IOException {
        this.target = target;
        facts = target.facts();
        String name = facts.data().mark().map(RestoreMark::saved).orElse(RestoreMark.NOTHING);
        saved = target.location().dirs().data().resolve(name);
        Optional<Disk> files = SavedFiles.open(saved);
        savedData =
                files.isPresent()
                        ? Optional.of(StoredData.read(files.get(), files.get()))
                        : Optional.empty();
        Decision decision = Rules.decide(facts, new Request.Back(asked, savedData, mayEmpty));
        if (decision instanceof Refusal.AlreadyBack(long undone)) {
            plan = Optional.empty();
            zxid = undone;
        } else {
            plan =
                    Optional.of(
                            RefusedException.require(
                                    decision, target.location(), saved.toString()));
            zxid = plan.get().mark().orElseThrow().zxid();
        }
    }

    /** The zxid that the restore gave to every server. */
    public long zxid() {
        return zxid;
    }

    /** Whether the server has already gone back. */
    public boolean isDone() {
        return plan.isEmpty();
    }

    /** The saved copy with the old data; empty if the server will copy the tree of a leader. */
    public Optional<Path> source() {
        return plan.filter(each -> !(each.content() instanceof Plan.Content.Empty)).map(_ -> saved);
    }

    /** The end of the old data; empty if there is no transaction. */
    public Optional<LastWrite> end() {
        return source().flatMap(_ -> savedData).flatMap(StoredData::last);
    }

    /** The end of the server's present data. */
    public Optional<LastWrite> replaced() {
        return facts.data().last();
    }

    public RuleChange rules() throws IOException {
        Optional<TreeRules> old = source().map(_ -> TreeRules.NONE);
        if (end().isPresent()) {
            Disk files = SavedFiles.open(saved).orElseThrow();
            old =
                    TreeSearch.in(new StoredHistory(files, files), end().get())
                            .map(TreeSearch.Found::rules);
        }
        return new RuleChange(target.search(facts).map(TreeSearch.Found::rules), old);
    }

    /** The transactions since the restore. */
    public LaterWrites discarded() throws IOException {
        return target.laterWrites(zxid);
    }

    /** Replaces the server's files. Returns the saved copy of the restored ones. */
    public Optional<Path> apply(Replay replay) throws IOException {
        return target.install(
                facts, install -> write(plan.orElseThrow(), install, replay), _ -> {});
    }

    private void write(Plan decided, Install install, Replay replay) throws IOException {
        if (decided.content() instanceof Plan.Content.SavedTree content) {
            try (Source source = Source.open(saved.toString(), saved, null)) {
                install.tree(NewStart.of(source.treeAt(Moment.END, replay).tree(), content));
            }
        } else if (decided.content() instanceof Plan.Content.SavedFiles) {
            install.savedFiles(SavedFiles.open(saved).orElseThrow());
        }
        install.finish(decided);
    }
}
