package zabra.client.recipes;

import java.util.List;
import zabra.client.ClientSession;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/** The session and path of a recipe, and the ACL of the znodes that it creates. */
record Location(ClientSession session, String path, List<Acl> acl) {
    private static final int DATA_BYTES_MAX = 1_000_000;

    static Location of(ZabraClient client, String path, List<Acl> acl) {
        if (!Paths.isValid(path)) {
            throw new IllegalArgumentException("'" + path + "' is not a valid path");
        }
        return new Location(ClientSession.of(client), path, List.copyOf(acl));
    }

    Location child(String name) {
        return new Location(session, Paths.child(path, name), acl);
    }

    /**
     * A server answers a longer request by closing the connection, so a recipe would repeat it for
     * ever.
     */
    byte[] checkSize(byte[] data) {
        if (data.length > DATA_BYTES_MAX) {
            throw new IllegalArgumentException(
                    path + ": " + data.length + " bytes are more than " + DATA_BYTES_MAX);
        }
        return data;
    }
}
