package zabra.admin.review;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.admin.reports.AccessReports;
import zabra.admin.survey.AccessSurvey;
import zabra.peer.access.ClientKey;
import zabra.peer.access.Need;
import zabra.peer.access.RuleText;
import zabra.peer.access.RuleWarnings;
import zabra.peer.access.Rules;
import zabra.peer.access.UseRecord;
import zabra.peer.access.UseRecord.Client;
import zabra.protocol.Paths;
import zabra.protocol.Printable;

/** Says who would lose access under given rules, and which subtrees nobody could use. */
public final class RuleReview {
    /** Names the enforced rules in a warning. */
    public static final String IN_FORCE = "the rules in force";

    /** More closed children without children share one warning, so that they hide no other. */
    private static final int LISTED_LEAVES_MAX = 10;

    private final Rules rules;
    private final int[] allBlocks;
    private final ZnodeTree tree;
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> named = new TreeSet<>();

    private RuleReview(Rules rules, ZnodeTree tree) {
        this.rules = rules;
        allBlocks = IntStream.range(0, rules.blockCount()).toArray();
        this.tree = tree;
    }

    /**
     * Reviews rules with all that the servers know. A failure is one more warning.
     *
     * @param source names the rules in a warning about one of their lines
     */
    public static List<String> of(String rules, String source, AccessSurvey survey)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>(ofLines(rules, source, survey::children));
        try {
            warnings.addAll(ofServers(survey));
            warnings.addAll(of(RuleText.parse(rules), KnownClients.of(survey), survey::children));
        } catch (IOException | IllegalArgumentException e) {
            warnings.add(Printable.line("Cannot check who loses access: " + e.getMessage()));
        }
        return warnings;
    }

    /** The warnings about the stored rules. Of confirmed rules, it reviews only the lines. */
    public static List<String> of(AccessSurvey.Overview overview, AccessSurvey survey)
            throws InterruptedException {
        AccessReports.Texts rules = overview.rules();
        List<String> warnings = new ArrayList<>();
        if (!rules.enforced().isEmpty()) {
            warnings.addAll(
                    overview.revertsInMillis() >= 0
                            ? of(rules.enforced(), IN_FORCE, survey)
                            : ofLines(rules.enforced(), IN_FORCE, survey::children));
        }
        if (!rules.rehearsed().isEmpty() && !rules.rehearsed().equals(rules.enforced())) {
            warnings.addAll(of(rules.rehearsed(), "the rehearsed rules", survey));
        }
        return warnings;
    }

    /** Names only the lines that seem to be mistyped. */
    static List<String> ofLines(String rules, String source, ZnodeTree znodes)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        Set<String> listedParents = new HashSet<>();
        Set<String> listed = new HashSet<>();
        RuleWarnings.Tree tree =
                path -> {
                    String parent = Paths.parent(path);
                    AccessReports.Children all = znodes.children(parent);
                    if (listedParents.add(parent)) {
                        all.children()
                                .forEach(child -> listed.add(Paths.child(parent, child.name())));
                    }
                    boolean found = listed.contains(path);
                    if (!found && all.more() > 0) {
                        warnings.add(path + " has too many siblings to check whether it exists");
                    }
                    return found || all.more() > 0;
                };
        try {
            warnings.addAll(RuleWarnings.of(rules, Optional.of(tree)));
        } catch (IOException | IllegalArgumentException e) {
            warnings.add("cannot check the lines: " + e.getMessage());
        }
        return warnings.stream().map(warning -> Printable.line(source + ": " + warning)).toList();
    }

    /** The warnings that hold for any rules. */
    public static List<String> ofServers(AccessSurvey survey) {
        return survey.operators().stream()
                .map(name ->
                        Printable.line(name)
                                + " has all permissions on /, but under rules the"
                                + " admin server's snapshot and restore need an"
                                + " entry in load.administrators.")
                .toList();
    }

    /** Returns one printable line for each finding. */
    public static List<String> of(Rules rules, KnownClients clients, ZnodeTree tree)
            throws IOException {
        RuleReview review = new RuleReview(rules, tree);

        review.findRefusals(clients.refused(), " was refused, and these rules also refuse it: ");
        review.findRefusals(
                Stream.concat(clients.recorded().stream(), clients.connected().stream()).toList(),
                " loses access that it has used: ");
        review.findQuietClients(clients);
        review.findClosedSubtrees(Paths.ROOT);
        return review.warnings.stream().map(Printable::line).toList();
    }

    private void findRefusals(List<Client> clients, String verdict) {
        Map<String, Map<String, Integer>> lost = new TreeMap<>();
        for (Client client : clients) {
            ClientKey key = client.key();
            int[] blocks = rules.blocksOf(key);
            for (UseRecord.Use use : client.uses()) {
                int needs = KnownClients.refusedPart(rules, blocks, use).needs();
                if (needs != 0 && !key.isAdministrator()) {
                    lost.computeIfAbsent(key.name(), _ -> new TreeMap<>())
                            .merge(
                                    use.path(),
                                    Need.permissions(needs),
                                    (some, more) -> some | more);
                }
            }
        }
        named.addAll(lost.keySet());
        lost.forEach((client, paths) ->
                warnings.add(
                        client
                                + verdict
                                + NameList.of(
                                        paths.entrySet().stream()
                                                .map(each ->
                                                        RuleText.words(each.getValue())
                                                                + " "
                                                                + each.getKey()))
                                + "."));
    }

    private void findQuietClients(KnownClients clients) {
        String closed =
                NameList.of(
                        rules.protectedPaths().stream()
                                .map(path -> path.equals(Paths.ROOT) ? "any znode" : path));
        clients.connected().stream()
                .map(Client::key)
                .filter(key -> !key.isAdministrator() && rules.blocksOf(key).length == 0)
                .map(ClientKey::name)
                .filter(name -> !named.contains(name))
                .distinct()
                .sorted()
                .forEach(name ->
                        warnings.add(
                                name
                                        + " is connected, but no block names it. It cannot use "
                                        + closed
                                        + "."));
    }

    /** It descends only along the paths that the rules name. */
    private void findClosedSubtrees(String parent) throws IOException {
        if (rules.allowsInAnyChild(allBlocks, parent, Need.STAT) && !rules.protectsBelow(parent)) {
            return;
        }
        AccessReports.Children children = tree.children(parent);
        List<String> leaves = new ArrayList<>();
        for (AccessReports.Child child : children.children()) {
            String path = Paths.child(parent, child.name());
            if (path.equals("/zookeeper")) {
                continue;
            }
            if (rules.allows(allBlocks, path, Need.STAT)) {
                if (child.znodes() > 1) {
                    findClosedSubtrees(path);
                }
            } else if (child.znodes() == 1) {
                leaves.add(path);
            } else {
                warnClosed(path + " (" + child.znodes() + " znodes)");
            }
        }
        if (leaves.size() > LISTED_LEAVES_MAX) {
            warnClosed(
                    leaves.size() + " children of " + parent + ": " + NameList.of(leaves.stream()));
        } else {
            leaves.forEach(path -> warnClosed(path + " (1 znode)"));
        }
        if (children.more() > 0) {
            warnings.add(children.more() + " children of " + parent + " were not examined.");
        }
    }

    private void warnClosed(String znodes) {
        warnings.add("No client can use " + znodes + ".");
    }
}
