package zabra.admin.review;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.peer.access.TypedIdentity;
import zabra.peer.access.TypedPath;
import zabra.peer.access.Words;
import zabra.peer.tenant.LimitRule;
import zabra.protocol.Printable;

/** Reads a limit as a person types it, and says why a stored limit may match nobody. */
public final class LimitReview {
    private LimitReview() {}

    /**
     * Makes a rule of typed fields. The rule has only spellings that every release applies.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static LimitRule read(String name, Map<String, String> typed) {
        Map<String, String> fields = new TreeMap<>(typed);
        fields.replaceAll((_, value) -> value.strip());
        fields.computeIfPresent("path", (_, path) -> TypedPath.parse(path));
        fields.computeIfPresent("address", (_, address) -> address.replaceFirst("^ip:\\s*", ""));
        String identity = fields.remove("identity");
        if (identity != null) {
            addIdentity(TypedIdentity.parse(identity), fields);
        }
        return LimitRule.of(name.strip(), fields);
    }

    private static void addIdentity(TypedIdentity identity, Map<String, String> fields) {
        if (identity.secretMistake().isPresent()) {
            throw new IllegalArgumentException(
                    "the text after the user's name is no hash, and may be a password. Write "
                            + identity.withoutSecret());
        }
        if (!needsAddress(identity)) {
            fields.put("identity", identity.toString());
        } else if (fields.putIfAbsent("address", identity.name()) != null) {
            throw new IllegalArgumentException("give either an address or an ip identity");
        }
    }

    /** A server compares an identity as text, and only an address as a number. */
    private static boolean needsAddress(TypedIdentity identity) {
        return !identity.name().contains("%")
                && identity.network()
                        .filter(at -> !at.isSingle() || !at.toString().equals(identity.name()))
                        .isPresent();
    }

    /**
     * Says why the limit may not match the clients that were meant.
     *
     * @param exists whether the tree has a znode
     */
    public static Optional<String> warning(LimitRule rule, Predicate<String> exists) {
        String all =
                String.join(
                        ". Also, ",
                        Stream.of(
                                        Optional.ofNullable(rule.path())
                                                .filter(exists.negate())
                                                .map(LimitReview::ofMissingPath),
                                        Optional.ofNullable(rule.identity())
                                                .map(TypedIdentity::stored)
                                                .flatMap(LimitReview::ofIdentity),
                                        Optional.ofNullable(rule.address())
                                                .flatMap(address ->
                                                        new TypedIdentity("ip", address).mistake()))
                                .flatMap(Optional::stream)
                                .toList());
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(Printable.line("check the limit " + rule.name() + ": " + all));
    }

    private static String ofMissingPath(String path) {
        return TypedPath.mistake(path)
                .orElse(
                        Words.quote(path)
                                + " does not exist now. Check the spelling, also upper and lower"
                                + " case");
    }

    private static Optional<String> ofIdentity(TypedIdentity identity) {
        return needsAddress(identity)
                ? Optional.of("no client has the identity " + identity + ". Set the limit again")
                : identity.mistake();
    }
}
