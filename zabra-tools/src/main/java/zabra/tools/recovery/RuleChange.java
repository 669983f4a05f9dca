package zabra.tools.recovery;

import java.util.Optional;
import zabra.json.JsonObject;
import zabra.peer.access.TreeRules;

/**
 * What a command does to the access rules of a server.
 *
 * @param present empty if the server has no data, or damaged data
 * @param afterwards empty if that is unknown
 */
public record RuleChange(Optional<TreeRules> present, Optional<TreeRules> afterwards) {

    public String text() {
        return "Access rules afterwards: "
                + afterwards
                        .map(TreeRules::describe)
                        .orElse("unknown. Run zabra access when the servers serve again")
                + ".";
    }

    /** Empty unless the rules are known to change. */
    public Optional<String> warning() {
        if (present.isEmpty()
                || afterwards.isEmpty()
                || present.get().enforcesSameAs(afterwards.get())) {
            return Optional.empty();
        }
        if (!present.get().enforces()) {
            return Optional.of("this brings back access rules, which may refuse today's clients");
        }
        String rules = "the present access rules (" + present.get().describe() + ")";
        return Optional.of(
                afterwards.get().enforces()
                        ? "this replaces " + rules + " by other rules"
                        : "this removes " + rules + ", so only ACLs protect the tree");
    }

    public JsonObject json() {
        JsonObject json = new JsonObject();
        afterwards.ifPresent(
                rules -> json.put("enforcing", rules.enforces()).put("rules", rules.describe()));
        if (present.isPresent() && afterwards.isPresent()) {
            json.put("changed", warning().isPresent());
        }
        return json;
    }
}
