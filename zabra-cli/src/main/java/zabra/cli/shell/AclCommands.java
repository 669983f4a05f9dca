package zabra.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.client.ClientException;
import zabra.client.Identity;
import zabra.client.Permissions;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Stat;
import zabra.tools.subtree.TreeWalk;

/** Commands about who may do what, and who we are. */
final class AclCommands {
    static final List<Command> ALL =
            List.of(
                    Command.online(
                            "addauth",
                            "scheme auth",
                            Set.of(),
                            AclCommands::authenticate,
                            "Authenticates you, for example: addauth digest USER:PASSWORD"),
                    Command.online(
                            "getAcl",
                            "[-s] path",
                            Set.of("s"),
                            AclCommands::get,
                            " -s   Print znode stats additionally"),
                    Command.online(
                            "setAcl",
                            "[-s] [-v version] [-R] path acl",
                            Set.of("s", "v:", "R"),
                            AclCommands::set,
                            " -s   Print znode stats additionally",
                            " -v <version>   Only if the ACL has this version",
                            " -R   Set it for all znodes below, too",
                            "An ACL is a list scheme:id:perms,... where perms are letters of"
                                    + " cdrwa:",
                            "create, delete, read, write, administer. For example world:anyone:r"),
                    Command.online(
                            "whoami",
                            "",
                            Set.of(),
                            AclCommands::whoAmI,
                            "Shows your identities on the server."));

    private AclCommands() {}

    private static void authenticate(Request request) throws ShellException, InterruptedException {
        String scheme = request.word(0);
        String secret = request.arguments().count() > 1 ? request.word(1) : "";
        request.connection().prove(scheme, secret);
        request.output().fact("scheme", scheme);
    }

    private static void get(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        Permissions permissions = request.client().getAcl(path).await();
        request.output().fact("path", path);
        AclText.print(permissions.acl(), request.output());
        request.printStatIfAsked(permissions.stat());
    }

    private static void set(Request request) throws ShellException, InterruptedException {
        String path = request.path(0);
        List<Acl> acl = AclText.parse(request.word(1), request.output());
        int version = request.arguments().number("v", ZabraClient.ANY_VERSION);
        request.output().fact("path", path);
        if (request.has("R")) {
            setBelow(request, path, acl, version);
            return;
        }
        Stat stat = request.client().setAcl(path, acl, version).await();
        request.printStatIfAsked(stat);
    }

    /** Each for itself; all refusals are told. */
    private static void setBelow(Request request, String root, List<Acl> acl, int version)
            throws ShellException, InterruptedException {
        List<Reply<Stat>> replies = new ArrayList<>();
        for (String path : TreeWalk.list(request.client(), root)) {
            replies.add(request.client().setAcl(path, acl, version));
        }
        List<String> refusals = new ArrayList<>();
        for (Reply<Stat> reply : replies) {
            try {
                reply.await();
            } catch (ClientException e) {
                refusals.add(ErrorMessages.text(e));
            }
        }
        if (!refusals.isEmpty()) {
            throw new ShellException(String.join("\n", refusals));
        }
    }

    private static void whoAmI(Request request) throws InterruptedException {
        request.output().line("Auth scheme: User");
        List<Map<String, String>> json = new ArrayList<>();
        for (Identity identity : request.client().whoAmI().await()) {
            request.output().oneLine(identity.scheme() + ": " + identity.user());
            json.add(Map.of("scheme", identity.scheme(), "user", identity.user()));
        }
        request.output().fact("identities", json);
    }
}
