package zabra.client.recipes;

import java.util.List;
import zabra.client.ClientSession;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/** The session and path of a recipe, and the ACL of the znodes that it creates. */
record Location(ClientSession session, String path, List<Acl> acl) {
    static Location of(ZabraClient client, String path, List<Acl> acl) {
        if (!Paths.isValid(path)) {
            throw new IllegalArgumentException("'" + path + "' is not a valid path");
        }
        return new Location(ClientSession.of(client), path, List.copyOf(acl));
    }
}
