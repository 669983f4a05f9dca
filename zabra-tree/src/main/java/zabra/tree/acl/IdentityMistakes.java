package zabra.tree.acl;

import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import zabra.protocol.Id;

/**
 * Finds out why an identity that a person has written will not match the clients that were meant.
 * No result contains a hash or a password.
 */
public final class IdentityMistakes {

    /** The lengths of the hashes of all algorithms that the JDK has, in bytes. */
    public static final Set<Integer> ANY_HASH_BYTES = Set.of(16, 20, 28, 32, 48, 64);

    private static final String QUOTE = "[\"'`\\p{Pi}\\p{Pf}„]";
    private static final String SCHEME = "(ip|digest|sasl|x509|san|world):";
    private static final String LIST = "this is read as one name, not as a list";

    private IdentityMistakes() {}

    /**
     * @param hashBytes the lengths that a digest hash may have
     * @param spelling turns a corrected name into the text that the user must write
     * @return empty if the identity looks right
     */
    public static Optional<String> find(
            Id id, Set<Integer> hashBytes, UnaryOperator<String> spelling) {
        String name = id.id();
        return switch (id.scheme()) {
            case IpAuthProvider.SCHEME -> ofAddress(name);
            case DigestAuthProvider.SCHEME -> ofHash(name, hashBytes).or(() -> ofText(name));
            case X509AuthProvider.SCHEME -> ofText(name).or(() -> ofSubject(name, spelling));
            case SaslAuthProvider.SCHEME, SanAuthProvider.SCHEME ->
                    ofText(name).or(() -> ofName(name, spelling));
            default -> Optional.empty();
        };
    }

    /** The same for an identity as {@code whoami} shows it: a digest identity has no hash. */
    public static Optional<String> ofLogin(Id id, UnaryOperator<String> spelling) {
        return id.scheme().equals(DigestAuthProvider.SCHEME)
                ? ofText(id.id()).or(() -> ofName(id.id(), spelling))
                : find(id, ANY_HASH_BYTES, spelling);
    }

    private static boolean has(String text, String regex) {
        return Pattern.compile(regex).matcher(text).find();
    }

    private static Optional<String> ofText(String name) {
        if (has(name, "[,;\\s]" + SCHEME)) {
            return Optional.of(LIST);
        } else if (has(name, "(?<![=\\\\])#")) {
            return Optional.of("the # and the text after it are part of the name");
        } else if (has(name, "[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]")) {
            return Optional.of("the name has an invisible character");
        } else if (name.contains("*")) {
            return Optional.of(
                    "* is no wildcard, and matches only the character *. Name each client");
        }
        return has(name, "\\$\\{|\\{\\{")
                ? Optional.of("the name has a variable that nothing has replaced")
                : Optional.empty();
    }

    private static Optional<String> ofAddress(String name) {
        String[] parts = name.split("/", 2);
        byte[] address = IpAddress.parse(parts[0]);
        if (address == null) {
            return Optional.empty();
        }
        int lowestBit = new BigInteger(1, address).getLowestSetBit();
        if (parts.length == 1) {
            return lowestBit < 0
                    ? Optional.of("no client has this address. For all addresses, add /0")
                    : Optional.empty();
        }
        return lowestBit >= 0 && lowestBit < 8 * address.length - Integer.parseInt(parts[1])
                ? Optional.of(
                        name
                                + " matches its whole network. For one machine, remove /"
                                + parts[1]
                                + ". For the network, write its first address")
                : Optional.empty();
    }

    /** Says why the text after the user's name is no hash of one of these lengths. */
    public static Optional<String> ofHash(String name, Set<Integer> hashBytes) {
        return isHash(name.substring(name.indexOf(':') + 1), hashBytes)
                ? Optional.empty()
                : Optional.of(
                        "the text after the user's name does not have the length and form of a"
                            + " hash, so no login matches. If that text is a password, change the"
                            + " password. To compute the hash, see"
                            + " docs/access.md#clients-with-a-digest-login");
    }

    private static boolean isHash(String text, Set<Integer> hashBytes) {
        try {
            byte[] hash = Base64.getDecoder().decode(text);
            return hashBytes.contains(hash.length)
                    && Base64.getEncoder().encodeToString(hash).equals(text)
                    && !text.matches("\\p{XDigit}+");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Removes what people copy along with a name. */
    private static String bare(String name) {
        return name.strip()
                .replaceFirst("^" + QUOTE + "(.*?)" + QUOTE + "?$", "$1")
                .replaceFirst("^(" + SCHEME + "|URI:|DNS:|email:|subject=)\\s*", "")
                .replaceFirst("(?<!\\\\)[,;]$", "");
    }

    private static Optional<String> ofName(String name, UnaryOperator<String> spelling) {
        String right = bare(name).replaceFirst("^(spiffe://.*)/$", "$1");
        if (has(right, "[,;| ]")) {
            return Optional.of(LIST);
        }
        return right.equals(name) ? Optional.empty() : Optional.of(respell(spelling.apply(right)));
    }

    private static String respell(String right) {
        return "no client has this spelling. Write " + right;
    }

    private static Optional<String> ofSubject(String name, UnaryOperator<String> spelling) {
        if (subject(name).filter(name::equals).isPresent()) {
            return Optional.empty();
        }
        String text = bare(name);
        if (text.startsWith("/")) {
            text = reversed(text.substring(1).replace(",", "\\,"), "/(?=[\\w.]+=)");
        }
        Optional<String> right = subject(text);
        if (right.isEmpty()) {
            return Optional.of(
                    "this is no subject of a certificate. A subject looks like CN=alice,O=Example");
        }
        String advice = respell(spelling.apply(right.get()));
        // By default, OpenSSL prints spaces after the commas, and the parts in the opposite order.
        return Optional.of(
                has(text, "(?<!\\\\), ")
                        ? advice
                                + " or, if OpenSSL has printed the subject, "
                                + spelling.apply(reversed(right.get(), "(?<!\\\\),"))
                        : advice);
    }

    private static String reversed(String subject, String separator) {
        return String.join(",", List.of(subject.split(separator, -1)).reversed());
    }

    /** The subject as a certificate gives it to the server. */
    private static Optional<String> subject(String text) {
        try {
            return Optional.of(new X500Principal(text).getName()).filter(name -> !name.isEmpty());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
