package zabra.admin.export;

import java.util.List;
import zabra.protocol.Acl;

/** The letters {@code cdrwa} for the permissions of an ACL. */
public final class AclLetters {
    private static final String LETTERS = "cdrwa";
    private static final List<Integer> BITS =
            List.of(Acl.CREATE, Acl.DELETE, Acl.READ, Acl.WRITE, Acl.ADMIN);

    private AclLetters() {}

    /** The permission of a letter; 0 if it is unknown. */
    public static int bit(char letter) {
        int index = LETTERS.indexOf(letter);
        return index < 0 ? 0 : BITS.get(index);
    }

    public static String of(int permissions) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            if ((permissions & BITS.get(i)) != 0) {
                letters.append(LETTERS.charAt(i));
            }
        }
        return letters.toString();
    }
}
