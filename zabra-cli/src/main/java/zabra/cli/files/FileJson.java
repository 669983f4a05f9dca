package zabra.cli.files;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import zabra.json.JsonObject;
import zabra.protocol.Acl;

/** The parts of JSON that transactions and znodes have in common. */
final class FileJson {
    private FileJson() {}

    /**
     * As text in {@code data} where it is some, else in {@code base64}; nothing where it is null.
     */
    static void data(JsonObject json, byte[] data) {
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
    static void acl(JsonObject json, List<Acl> acl) {
        json.put("acl", acl.stream().map(FileJson::entry));
    }

    private static String entry(Acl acl) {
        return acl.id().scheme() + ":" + acl.id().id() + ":" + letters(acl.perms());
    }

    private static String letters(int perms) {
        return (has(perms, Acl.CREATE) ? "c" : "")
                + (has(perms, Acl.DELETE) ? "d" : "")
                + (has(perms, Acl.READ) ? "r" : "")
                + (has(perms, Acl.WRITE) ? "w" : "")
                + (has(perms, Acl.ADMIN) ? "a" : "");
    }

    private static boolean has(int perms, int bit) {
        return (perms & bit) != 0;
    }
}
