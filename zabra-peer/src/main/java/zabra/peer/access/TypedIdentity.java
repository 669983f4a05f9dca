package zabra.peer.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.protocol.Id;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IdentityMistakes;
import zabra.tree.acl.IpAuthProvider;

/** An identity as a person types it, in an option of a command or a field of the console. */
public record TypedIdentity(String scheme, String name) {
    private static final List<String> SCHEMES = List.of("digest", "ip", "san", "sasl", "x509");

    /**
     * Reads {@code scheme:name}, also in the form that {@code whoami} prints.
     *
     * @throws IllegalArgumentException with a message for the user. The message does not repeat the
     *     text, which may be a password
     */
    public static TypedIdentity parse(String text) {
        String[] parts = text.split(":", 2);
        // In an ACL, auth: stands for the caller's own logins.
        if (parts.length < 2
                || parts[0].isBlank()
                || (parts[1].isBlank() && !parts[0].strip().equals("auth"))) {
            throw new IllegalArgumentException(
                    "write an identity as scheme:name, such as sasl:bob");
        }
        return new TypedIdentity(parts[0].strip(), parts[1].strip());
    }

    /** Takes a stored identity as it is, so that {@link #mistake} sees its spaces. */
    public static TypedIdentity stored(String text) {
        String[] parts = text.split(":", 2);
        return new TypedIdentity(parts[0], parts.length < 2 ? "" : parts[1]);
    }

    public Id id() {
        return new Id(scheme, name);
    }

    /** Empty unless this is a valid identity of the scheme {@code ip}. */
    public Optional<Network> network() {
        return scheme.equals(IpAuthProvider.SCHEME) ? Network.parse(name) : Optional.empty();
    }

    /** Whether this is a digest identity with a text after the user's name. */
    public boolean hasSecret() {
        return scheme.equals(DigestAuthProvider.SCHEME) && name.contains(":");
    }

    /** This identity as reports show it: a digest identity has only the user's name. */
    public TypedIdentity withoutSecret() {
        return hasSecret() ? new TypedIdentity(scheme, name.split(":", 2)[0]) : this;
    }

    /** Whether this identity means a client that a report shows with that one. */
    public boolean covers(String shown) {
        return shown.equals(toString())
                || network()
                        .flatMap(own -> stored(shown).network().filter(own::contains))
                        .isPresent();
    }

    /** Says why the text after the name of a digest user is no hash, and may be a password. */
    public Optional<String> secretMistake() {
        return hasSecret()
                ? IdentityMistakes.ofHash(name, IdentityMistakes.ANY_HASH_BYTES)
                : Optional.empty();
    }

    /**
     * Says why this identity, as a limit or a filter, will not match the clients that were meant.
     */
    public Optional<String> mistake() {
        if (scheme.equals(Id.ANYONE.scheme())) {
            return Optional.of("the scheme world matches no client here. The path / matches all");
        }
        if (!SCHEMES.contains(scheme)) {
            return Optional.of("the scheme of " + this + " is none of " + SCHEMES);
        }
        return invalidAddress()
                .or(this::secretMistake)
                .or(this::permissionsMistake)
                .or(() -> IdentityMistakes.ofLogin(withoutSecret().id(), this::spelling));
    }

    /**
     * The same for an entry of an ACL, in which a digest identity needs its hash.
     *
     * @param hashBytes the lengths that a digest hash may have
     */
    public Optional<String> mistakeInAcl(Set<Integer> hashBytes) {
        return invalidAddress().or(() -> IdentityMistakes.find(id(), hashBytes, this::spelling));
    }

    private Optional<String> permissionsMistake() {
        return !hasSecret() && network().isEmpty() && name.matches(".+:[cdrwa]{1,5}")
                ? Optional.of(
                        "the name ends like the permissions of an ACL. Write "
                                + spelling(name.substring(0, name.lastIndexOf(':'))))
                : Optional.empty();
    }

    private Optional<String> invalidAddress() {
        return scheme.equals(IpAuthProvider.SCHEME) && network().isEmpty()
                ? Optional.of(name + " is no address. Write ip:10.0.0.7 or ip:10.0.0.0/24")
                : Optional.empty();
    }

    private String spelling(String rightName) {
        return scheme + ":" + rightName;
    }

    @Override
    public String toString() {
        return spelling(name);
    }
}
