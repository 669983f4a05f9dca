package zabra.tools.recovery;

import java.util.Optional;
import zabra.json.JsonObject;
import zabra.peer.access.TreeRules;
import zabra.protocol.Zxid;
import zabra.recovery.NewStart;
import zabra.recovery.Plan;
import zabra.recovery.Rules;
import zabra.tools.history.PastTree;
import zabra.tree.DataTree;

/** The tree that a restore or a rescue gives, and where it comes from. */
public record NewTree(PastTree<DataTree> past, NewStart start) {
    /** Ends the sessions in the past tree. */
    static NewTree of(PastTree<DataTree> past, Plan plan) {
        return new NewTree(past, NewStart.of(past.tree(), (Plan.Content.Tree) plan.content()));
    }

    public long epoch() {
        return Zxid.epoch(start.zxid());
    }

    /** A hash of the moment and the tree, for {@code --tree}. */
    public String hash() {
        return Rules.treeHash(start.zxid());
    }

    /** What this tree does to these rules. */
    RuleChange replacing(Optional<TreeRules> present) {
        return new RuleChange(present, Optional.of(TreeRules.of(start.tree())));
    }

    public String text() {
        return "All sessions expire, and their ephemerals end. Znodes afterwards: "
                + start.tree().znodeCount()
                + ". New zxid: "
                + Zxid.toString(start.zxid())
                + ".";
    }

    public JsonObject json() {
        return new JsonObject()
                .put("moment", past.point().json())
                .put("source", past.source())
                .put("verified", past.verified())
                .put("lastZxid", Zxid.toString(start.zxid()))
                .put("epoch", epoch())
                .put("tree", hash())
                .put("znodes", start.tree().znodeCount())
                .put("sessions", start.sessions())
                .put("ephemerals", start.ephemerals());
    }
}
