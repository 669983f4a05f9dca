package zabra.tools.files;

import java.nio.charset.StandardCharsets;
import zabra.peer.access.StoredAccess;

/** Keeps secrets out of the dumps of logs and snapshots. */
final class DumpedData {
    private DumpedData() {}

    /** The data of a znode as a dump shows it: access rules lose their password hashes. */
    static byte[] shown(String path, byte[] data) {
        if (!path.equals(StoredAccess.PATH)) {
            return data;
        }
        return new String(data, StandardCharsets.ISO_8859_1)
                .replaceAll("(digest:[^:\\n]*+:)[A-Za-z0-9+/]{20,}=*", "$1x")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
