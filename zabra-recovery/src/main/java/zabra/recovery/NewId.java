package zabra.recovery;

import java.util.function.LongSupplier;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;

/**
 * What a restore does to the {@link EnsembleId} of its source. A copy on other servers must not
 * keep that id, because the high epoch of the copy would win an election among the original's
 * servers.
 */
public sealed interface NewId {
    /** The tree keeps the id of the source, or stays without an id. */
    record Kept() implements NewId {}

    /** A plan has chosen this id for all servers. */
    record Given(long id) implements NewId {}

    /**
     * The first leader decides, because a server cannot know what the other servers had.
     *
     * @param id what this server writes if it leads; {@link EnsembleId#NONE} for a random id
     */
    record Proposed(long id) implements NewId {}

    /** How a command chooses. */
    interface Choice {
        /** From the {@linkplain EnsembleId#named ids} of the source and of the server's data. */
        NewId choose(long source, long server);
    }

    /** The choice of a plan, which one server makes for all. */
    static NewId planned(long source, long server, LongSupplier random) {
        return source == EnsembleId.NONE || source == server
                ? new Kept()
                : new Given(EnsembleId.draw(random));
    }

    /** The choice of a command that runs on each server without a plan. */
    static NewId withoutPlan(long source, long server) {
        return source == EnsembleId.NONE
                ? new Kept()
                : new Proposed(source == server ? source : EnsembleId.NONE);
    }

    /**
     * The facts of the source, with the id in their digest. The digest of a tree leaves out the id.
     * Servers with different ids must not get the same zxid. Servers with different proposals may,
     * because the leader's writes replace them all.
     */
    default SourceFacts addTo(SourceFacts source) {
        return this instanceof Given(long id)
                ? new SourceFacts(source.zxid(), source.digest() + id, source.newestEpoch())
                : source;
    }

    default void writeTo(DataTree tree) {
        switch (this) {
            case Kept() -> {}
            case Given(long id) -> EnsembleId.replace(tree, id);
            case Proposed(long id) -> EnsembleId.propose(tree, id);
        }
    }
}
