package zabra.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.storage.EpochFiles.Epochs;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;

/**
 * A stopped member of an ensemble, as a value.
 *
 * @param copies its saved copies, from {@code saved-1} on
 */
record ModelServer(StoredData data, Tree tree, List<ModelServer> copies) {
    /**
     * @param writes one bit for each acknowledged write
     * @param restore the zxid of the restore from which the tree descends; 0 for none
     */
    record Tree(long writes, long restore) {
        boolean contains(Tree other) {
            return (other.writes & ~writes) == 0;
        }
    }

    static final ModelServer NEW =
            new ModelServer(
                    files(OptionalLong.of(0), new Epochs(0, 0), 0, StoredData.NONE),
                    new Tree(0, 0),
                    List.of());

    private static StoredData files(
            OptionalLong oldestSnapshot, Epochs epochs, long last, StoredData records) {
        return new StoredData(
                oldestSnapshot,
                oldestSnapshot.orElse(last) < last,
                Optional.of(epochs),
                Optional.of(new LastWrite(last, 0)),
                records.mark(),
                records.exclusion());
    }

    Facts facts() {
        return new Facts(data, savedCopy().isPresent(), "saved-" + (copies.size() + 1));
    }

    /** The copy that its last restore names. */
    Optional<ModelServer> savedCopy() {
        return data.mark()
                .map(RestoreMark::saved)
                .filter(name -> name.startsWith("saved-"))
                .map(name -> copies.get(Integer.parseInt(name.substring("saved-".length())) - 1));
    }

    boolean hasGoneBackFrom(long zxid) {
        return data.mark().filter(mark -> mark.zxid() == zxid && mark.isUndone()).isPresent();
    }

    /** An exclusion lasts until the history of its server changes. */
    boolean excludes(HistoryEnd other) {
        Exclusion exclusion = data.exclusion().orElse(null);
        return exclusion != null && exclusion.excludes(other) && exclusion.own().equals(data.end());
    }

    ModelServer withAccepted(long epoch) {
        Epochs epochs = new Epochs(epoch, data.currentEpoch());
        return new ModelServer(
                files(data.oldestSnapshot(), epochs, data.lastZxid(), data), tree, copies);
    }

    /** The server has joined a leader, and has logged the only write of that epoch. */
    ModelServer joined(long epoch, Tree served) {
        return new ModelServer(
                files(data.oldestSnapshot(), new Epochs(epoch, epoch), Zxid.of(epoch, 1), data),
                served,
                copies);
    }

    /**
     * @param source the server from which the archive was made
     */
    ModelServer restored(Plan plan, ModelServer source) {
        long zxid = plan.mark().orElseThrow().zxid();
        OptionalLong oldestSnapshot =
                plan.content() instanceof Plan.Content.Archive
                        ? source.data.oldestSnapshot()
                        : OptionalLong.of(zxid);
        return installed(plan, oldestSnapshot, zxid, new Tree(source.tree.writes(), zxid));
    }

    ModelServer goneBack(Plan plan) {
        ModelServer saved = savedCopy().orElseThrow();
        return installed(plan, saved.data.oldestSnapshot(), saved.data.lastZxid(), saved.tree);
    }

    private ModelServer installed(
            Plan plan, OptionalLong oldestSnapshot, long last, Tree installed) {
        StoredData records =
                new StoredData(
                        oldestSnapshot,
                        false,
                        plan.epochs(),
                        Optional.empty(),
                        plan.mark(),
                        plan.exclusion());
        List<ModelServer> more = new ArrayList<>(copies);
        more.add(this);
        return new ModelServer(
                files(oldestSnapshot, plan.epochs().orElseThrow(), last, records), installed, more);
    }

    @Override
    public String toString() {
        return "%s at %s with %s"
                .formatted(data.epochs().orElseThrow(), Zxid.toString(data.lastZxid()), tree);
    }
}
