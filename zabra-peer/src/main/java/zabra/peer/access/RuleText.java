package zabra.peer.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.protocol.Printable;

/** Reads a file of rules. docs/access.md describes the format. */
public final class RuleText {
    /** A znode has room for three texts: the confirmed rules, a change, and a rehearsal. */
    public static final int BYTES_MAX = 300_000;

    /** In the order of the bits of {@link Acl}. */
    private static final List<String> PERMISSIONS =
            List.of("read", "write", "create", "delete", "admin");

    private static final int PATH_CHARS_MAX = 1_000;
    private static final int QUOTED_CHARS_MAX = 80;

    /** Permissions on a subtree, or on a single znode. */
    record Grant(String path, boolean subtree, int permissions) {}

    /** The clients get the grants. A client is {@code scheme:name}. */
    record Block(String name, int line, List<String> clients, List<Grant> grants) {}

    private final List<String> protectedPaths = new ArrayList<>();
    private final List<Block> blocks = new ArrayList<>();
    private final Set<String> names = new TreeSet<>();
    private int line;

    private RuleText() {}

    /**
     * @throws IllegalArgumentException with the line, and a message for the user
     */
    public static Rules parse(String text) {
        RuleText reader = new RuleText();
        for (String each : text.lines().toList()) {
            reader.line++;
            try {
                reader.take(Words.split(each));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "line " + reader.line + ": " + e.getMessage(), e);
            }
        }
        return reader.rules();
    }

    private Rules rules() {
        require(
                !blocks.isEmpty() || !protectedPaths.isEmpty(),
                "there are no rules. To refuse everybody but administrators, write: protect /");
        for (Block block : blocks) {
            String place = "line " + block.line + ": the block [" + block.name + "] ";
            require(!block.clients.isEmpty(), place + "has no client line");
            require(!block.grants.isEmpty(), place + "has no subtree or znode line");
        }
        return new Rules(protectedPaths.isEmpty() ? List.of(Paths.ROOT) : protectedPaths, blocks);
    }

    private void take(List<String> words) {
        if (words.isEmpty()) {
            return;
        }
        String keyword = words.getFirst();
        List<String> values = words.subList(1, words.size());
        switch (keyword) {
            case "protect" -> {
                require(blocks.isEmpty(), "protect must stand before the first block");
                require(values.size() == 1, "protect takes one path, as in: protect /app");
                protectedPaths.add(path(values.getFirst()));
            }
            case "client" -> {
                require(
                        values.size() == 1,
                        "client takes one identity, as in: client ip:10.0.0.0/24. Put an identity"
                                + " with spaces into double quotes");
                block().clients.add(client(values.getFirst()));
            }
            case "subtree", "znode" -> {
                require(
                        values.size() > 1,
                        keyword
                                + " takes a path and permissions, as in: "
                                + keyword
                                + " /app read");
                String path = path(values.getFirst());
                int permissions = permissions(values.subList(1, values.size()));
                block().grants.add(new Grant(path, keyword.equals("subtree"), permissions));
            }
            default -> beginBlock(keyword, values);
        }
    }

    private void beginBlock(String word, List<String> rest) {
        require(
                word.startsWith("["),
                "expected protect, [NAME], client, subtree or znode, but found " + show(word));
        require(
                word.matches("\\[[A-Za-z0-9][A-Za-z0-9_.-]{0,63}]") && rest.isEmpty(),
                "a block begins with a line such as [solr]. Its name has 1 to 64 letters, digits,"
                        + " dots, dashes and underscores");
        require(names.add(word), "the block " + word + " exists already");
        blocks.add(
                new Block(
                        word.substring(1, word.length() - 1),
                        line,
                        new ArrayList<>(),
                        new ArrayList<>()));
    }

    private Block block() {
        require(!blocks.isEmpty(), "begin a block first, with a line such as [solr]");
        return blocks.getLast();
    }

    private static String path(String word) {
        require(
                Paths.isValid(word) && word.length() <= PATH_CHARS_MAX,
                show(word)
                        + " is no path. A path looks like /app, has no slash at its end, and at"
                        + " most "
                        + PATH_CHARS_MAX
                        + " characters");
        require(
                !word.endsWith("/*") && !word.endsWith("/**"),
                "* is no wildcard. A subtree covers its path and all znodes below");
        return word;
    }

    /**
     * Checks an identity, and returns its usual spelling.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static String client(String word) {
        String[] parts = word.split(":", 2);
        String name = parts.length > 1 ? parts[1] : "";
        switch (name.isEmpty() ? "" : parts[0]) {
            case "ip" -> {
                return Network.parse(name)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        show(name)
                                                + " is no address. Write ip:10.0.0.7 or"
                                                + " ip:10.0.0.0/24"))
                        .identity();
            }
            case "digest" ->
                    require(
                            name.matches("[^:]*:[A-Za-z0-9+/]{20,}=*"),
                            "any password logs in under a digest name, so a rule needs the hash, as"
                                    + " an ACL does: digest:NAME:HASH. Never write the password. To"
                                    + " compute the hash, see"
                                    + " docs/access.md#clients-with-a-digest-login");
            case "world" -> require(name.equals("anyone"), "write world:anyone");
            case "sasl", "x509", "san" ->
                    require(!name.equals("*"), "* is no wildcard. Write a line for each client");
            default ->
                    throw new IllegalArgumentException(
                            "an identity looks like ip:10.0.0.0/24, sasl:NAME, x509:SUBJECT,"
                                    + " san:NAME, digest:NAME:HASH or world:anyone");
        }
        return word;
    }

    private static int permissions(List<String> words) {
        int permissions = 0;
        for (String word : words) {
            require(
                    word.equals("all") || PERMISSIONS.contains(word),
                    show(word)
                            + " is no permission. Write read, write, create, delete, admin or all,"
                            + " with spaces between them. Put a path with spaces into double"
                            + " quotes");
            permissions |= word.equals("all") ? Acl.ALL : 1 << PERMISSIONS.indexOf(word);
        }
        return permissions;
    }

    /** The permissions as a rule names them. */
    public static String words(int permissions) {
        return permissions == Acl.ALL
                ? "all"
                : IntStream.range(0, PERMISSIONS.size())
                        .filter(bit -> (permissions & (1 << bit)) != 0)
                        .mapToObj(PERMISSIONS::get)
                        .collect(Collectors.joining(" "));
    }

    private static String show(String word) {
        return "'"
                + Printable.line(word.substring(0, Math.min(word.length(), QUOTED_CHARS_MAX)))
                + "'";
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
