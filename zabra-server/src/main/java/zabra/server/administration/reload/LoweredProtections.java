package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.peer.network.JoinRule;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.SuperUsers;
import zabra.server.serving.ensemble.JoinSettings;

/** Says in which ways a change protects a server or its data less. */
final class LoweredProtections {
    /** These words name no client, znode or setting, and change nothing. */
    private static final Set<String> HARMLESS_WORDS = Set.of("ruok", "mntr", "isro");

    private final List<String> found = new ArrayList<>();

    private LoweredProtections() {}

    static List<String> between(ServerConfig before, ServerConfig after) {
        LoweredProtections all = new LoweredProtections();
        all.ofClients(before, after);
        all.ofAdmission(JoinSettings.rule(before), after);
        all.ofServers(LinkModes.of(before), LinkModes.of(after));
        all.ofSuperUsers(before.auth(), after.auth());
        all.add(
                after.purge().retain() < before.purge().retain(),
                "The purge will keep only "
                        + after.purge().retain()
                        + " snapshots instead of "
                        + before.purge().retain()
                        + ".");
        all.add(
                after.requests().frameBytesMax() < before.requests().frameBytesMax(),
                "A request of more than "
                        + after.requests().frameBytesMax()
                        + " bytes will close its connection.");
        all.add(
                !before.isPurgeOff() && after.isPurgeOff(),
                "Nothing will delete old snapshots and logs any more.");
        all.add(
                !before.monitor().administrators().isEmpty()
                        && after.monitor().administrators().isEmpty(),
                "load.administrators will name nobody.");
        return all.found;
    }

    private void add(boolean lowered, String text) {
        if (lowered) {
            found.add(text);
        }
    }

    private void ofClients(ServerConfig before, ServerConfig after) {
        add(
                !before.tls().clientPort().takesPlain() && after.tls().clientPort().takesPlain(),
                "Clients will be able to connect without TLS.");
        add(
                !before.tls().pages().takesPlain() && after.tls().pages().takesPlain(),
                "The HTTP ports will answer without TLS.");
        add(
                before.auth().enforceEnabled()
                        && !(after.auth().enforceEnabled()
                                && before.auth()
                                        .enforceSchemes()
                                        .containsAll(after.auth().enforceSchemes())),
                "Clients will be served without a login by "
                        + String.join(" or ", before.auth().enforceSchemes())
                        + ".");
        add(
                !before.monitor().administrators().containsAll(after.monitor().administrators()),
                "load.administrators names a new administrator.");
        List<String> words =
                after.words().whitelist().stream()
                        .filter(UnknownEntries::isWord)
                        .filter(word ->
                                !before.words().allows(word) && !HARMLESS_WORDS.contains(word))
                        .sorted()
                        .toList();
        add(
                !words.isEmpty(),
                "Everybody will be able to send these four-letter words: "
                        + String.join(", ", words)
                        + ".");
    }

    private void ofAdmission(JoinRule before, ServerConfig after) {
        JoinRule next = JoinSettings.rule(after);
        boolean loginsReplaceIt =
                before == JoinRule.LISTED_NUMBERS
                        && JoinSettings.requiresLogin(after.ensemble().orElseThrow().ports());
        add(
                before.isStricterThan(next) && !loginsReplaceIt,
                next == JoinRule.ANY
                        ? "Servers that are no members will be able to join."
                        : "A server will be able to join from another address than its line has.");
    }

    private void ofServers(LinkModes before, LinkModes after) {
        add(
                before.requiresTls() && !after.requiresTls(),
                "Other servers will be able to connect without TLS.");
        add(
                before.usesTls() && !after.usesTls(),
                "This server will connect to other servers without TLS.");
        add(
                before.requiresLogin() && !after.requiresLogin(),
                "Other servers will be able to connect without a login.");
        add(
                before.logsIn() && !after.logsIn(),
                "This server will connect to other servers without a login.");
    }

    private void ofSuperUsers(AuthConfig before, AuthConfig after) {
        add(
                !SuperUsers.of(before).named().containsAll(SuperUsers.of(after).named()),
                "A new super user will pass all checks.");
    }
}
