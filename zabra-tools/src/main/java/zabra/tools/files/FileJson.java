package zabra.tools.files;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import zabra.json.JsonObject;
import zabra.peer.access.StoredAccess;
import zabra.protocol.Acl;
import zabra.tools.text.AclLetters;

/** The parts of JSON that transactions and znodes have in common. */
public final class FileJson {
    private FileJson() {}

    /** Adds valid UTF-8 as {@code data}, other bytes as {@code base64}, and nothing for null. */
    public static void data(JsonObject json, byte[] data) {
        if (data == null) {
            return;
        }
        try {
            json.put("data", StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(data)));
        } catch (CharacterCodingException e) {
            json.put("base64", Base64.getEncoder().encodeToString(data));
        }
    }

    /** As {@code scheme:id:cdrwa}. */
    public static void acl(JsonObject json, List<Acl> acl) {
        json.put("acl", acl.stream().map(FileJson::entry));
    }

    private static String entry(Acl acl) {
        return acl.id().scheme() + ":" + acl.id().id() + ":" + AclLetters.of(acl.perms());
    }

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
