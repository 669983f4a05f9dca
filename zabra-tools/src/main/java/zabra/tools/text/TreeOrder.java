package zabra.tools.text;

/**
 * Orders paths so that each znode is directly followed by its descendants, and siblings are sorted
 * by name.
 */
public final class TreeOrder {
    private TreeOrder() {}

    public static int compare(String one, String other) {
        for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return rank(one.charAt(i)) - rank(other.charAt(i));
            }
        }
        return one.length() - other.length();
    }

    private static int rank(char letter) {
        return letter == '/' ? -1 : letter;
    }
}
