package zabra.cli.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.admin.export.AclLetters;
import zabra.peer.access.TypedIdentity;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tree.acl.IdentityMistakes;

/** ACLs as people write them: {@code scheme:id:perms,…}. */
final class AclText {

    private AclText() {}

    /**
     * Reads a list.
     *
     * @throws ShellException where a part of it is not understood: less than what was meant could
     *     lock everybody out
     */
    static List<Acl> parse(String text) throws ShellException {
        List<Acl> list = new ArrayList<>();
        for (String part : text.split(",", 0)) {
            int first = part.indexOf(':');
            int last = part.lastIndexOf(':');
            if (first == last) {
                throw new ShellException(
                        part
                                + " does not have the form scheme:id:perm\n"
                                + "Acl is not valid : null");
            }
            Id id = new Id(part.substring(0, first), part.substring(first + 1, last));
            list.add(new Acl(permissions(part.substring(last + 1)), id));
        }
        if (list.isEmpty()) {
            throw new ShellException("Acl is not valid : null");
        }
        return list;
    }

    /** Reads a list, and warns a person of each entry that may match nobody. */
    static List<Acl> parse(String text, Output output) throws ShellException {
        List<Acl> list = parse(text);
        // A script gets the output of zkCli.sh.
        if (output.isAttended()) {
            for (int i = 0; i < list.size(); i++) {
                Id id = list.get(i).id();
                String place = "Warning: entry " + (i + 1) + " of the ACL: ";
                new TypedIdentity(id.scheme(), id.id())
                        .mistakeInAcl(IdentityMistakes.ANY_HASH_BYTES)
                        .ifPresent(mistake -> output.note(place + mistake));
            }
        }
        return list;
    }

    private static int permissions(String letters) throws ShellException {
        int permissions = 0;
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            int bit = AclLetters.bit(letter);
            if (bit == 0) {
                throw new ShellException("Unknown perm type: " + letter + "; nothing was changed");
            }
            permissions |= bit;
        }
        return permissions;
    }

    static void print(List<Acl> list, Output output) {
        List<Map<String, Object>> json = new ArrayList<>();
        for (Acl acl : list) {
            String permissions = AclLetters.of(acl.perms());
            output.oneLine("'" + acl.id().scheme() + ",'" + acl.id().id());
            output.line(": " + permissions);
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("scheme", acl.id().scheme());
            entry.put("id", acl.id().id());
            entry.put("permissions", permissions);
            json.add(entry);
        }
        output.fact("acl", json);
    }
}
